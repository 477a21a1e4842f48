package io.gossip.benchmarks.common;

import java.util.Locale;

/** A chart of the manual, 640 pixels wide, with colours for a light and a dark page. */
public final class Svg {

    private final StringBuilder body = new StringBuilder();
    private final String styles;
    private final String darkStyles;

    /**
     * Begins a chart. It has the classes {@code strong}, {@code weak} and {@code large} for text.
     *
     * @param styles the chart's own CSS rules, each with a line break
     * @param darkStyles the rules that replace them on a dark page
     */
    public Svg(String styles, String darkStyles) {
        this.styles = styles;
        this.darkStyles = darkStyles;
    }

    /**
     * Adds an element.
     *
     * @param element its markup
     */
    public void add(String element) {
        body.append(element).append('\n');
    }

    /**
     * Adds a text.
     *
     * @param x its anchor
     * @param y its baseline
     * @param style its classes
     * @param text the text, as markup
     */
    public void text(double x, int y, String style, Object text) {
        add(String.format(Locale.ROOT, "<text class=\"%s\" x=\"%.0f\" y=\"%d\">%s</text>", style, x, y, text));
    }

    /**
     * Ends the chart. The title and the subtitle take its first 50 pixels.
     *
     * @param height in pixels
     * @param description what a screen reader says
     * @param title the first line
     * @param subtitle the second line
     * @return the content of its file
     */
    public String render(int height, String description, String title, String subtitle) {
        return String.format(
                Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 %d" width="640" role="img" aria-labelledby="title">
                <title id="title">%s</title>
                <style>
                text { font: 15px system-ui, -apple-system, "Segoe UI", Roboto, sans-serif; fill: #1f2328 }
                .page { fill: #ffffff; stroke: #d1d9e0 }
                %s.strong { font-weight: 600 }
                .weak { fill: #59636e }
                .large { font-size: 19px }
                @media (prefers-color-scheme: dark) {
                text { fill: #f0f6fc }
                .page { fill: #0d1117; stroke: #3d444d }
                %s.weak { fill: #9198a1 }
                }
                </style>
                <rect class="page" x="0.5" y="0.5" width="639" height="%d" rx="8"/>
                <text class="strong large" x="14" y="28">%s</text>
                <text class="weak" x="14" y="50">%s</text>
                %s</svg>
                """, height, description, styles, darkStyles, height - 1, title, subtitle, body);
    }
}
