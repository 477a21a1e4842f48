package io.gossip.spring.boot.loadbalancer.simulation;

import java.util.List;
import java.util.Locale;

/** Draws each service as a point: what round robin loses, against what the starter loses. */
final class Chart {

    private static final int LEFT = 70;
    private static final int BOTTOM = 470;
    private static final double WIDTH_OF_PERCENT = 5.4;
    private static final double HEIGHT_OF_PERCENT = 4;

    private static final String HEAD = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 640 530" width="640" role="img" aria-labelledby="title">
            <title id="title">Lost calls with Gossip and with round robin, in random services</title>
            <style>
            text { font: 15px system-ui, -apple-system, "Segoe UI", Roboto, sans-serif; fill: #59636e }
            .title { font-size: 19px; font-weight: 600; fill: #1f2328 }
            .page { fill: #ffffff; stroke: #d1d9e0 }
            line { stroke: #d1d9e0 }
            circle { fill: #0969da; fill-opacity: 0.45 }
            .worse { fill: #d1242f; fill-opacity: 1 }
            @media (prefers-color-scheme: dark) {
            text { fill: #9198a1 }
            .title { fill: #f0f6fc }
            .page { fill: #0d1117; stroke: #3d444d }
            line { stroke: #3d444d }
            circle { fill: #4493f8 }
            .worse { fill: #ff7b72 }
            }
            </style>
            <rect class="page" x="0.5" y="0.5" width="639" height="529" rx="8"/>
            <text class="title" x="14" y="28">Lost calls in COUNT random services</text>
            <text x="14" y="50">Each point is a service. Below the diagonal, Gossip loses fewer calls.</text>
            <text x="340" y="516" text-anchor="middle">with round robin</text>
            <text transform="translate(22 270) rotate(-90)" text-anchor="middle">with Gossip</text>
            """;

    private Chart() {}

    static String of(List<Comparison> services) {
        StringBuilder svg =
                new StringBuilder(HEAD.replace("COUNT", String.format(Locale.ROOT, "%,d", services.size())));
        for (int percent = 0; percent <= 100; percent += 25) {
            svg.append(line(percent, 0, percent, 100)).append(line(0, percent, 100, percent));
            svg.append(label(x(percent), BOTTOM + 22, "middle", percent))
                    .append(label(LEFT - 8, y(percent) + 5, "end", percent));
        }
        svg.append(line(0, 0, 100, 100));
        for (Comparison service : services) {
            svg.append(String.format(
                    Locale.ROOT,
                    "<circle%s cx=\"%.1f\" cy=\"%.1f\" r=\"2.5\"/>\n",
                    service.isWorse() ? " class=\"worse\"" : "",
                    x(service.roundRobin().lost()),
                    y(service.ours().lost())));
        }
        return svg.append("</svg>\n").toString();
    }

    private static String line(int left, int bottom, int right, int top) {
        return String.format(
                Locale.ROOT,
                "<line x1=\"%.0f\" y1=\"%.0f\" x2=\"%.0f\" y2=\"%.0f\"/>\n",
                x(left),
                y(bottom),
                x(right),
                y(top));
    }

    private static String label(double x, double y, String anchor, int percent) {
        return String.format(
                Locale.ROOT, "<text x=\"%.0f\" y=\"%.0f\" text-anchor=\"%s\">%d %%</text>\n", x, y, anchor, percent);
    }

    private static double x(double percent) {
        return LEFT + WIDTH_OF_PERCENT * percent;
    }

    private static double y(double percent) {
        return BOTTOM - HEIGHT_OF_PERCENT * percent;
    }
}
