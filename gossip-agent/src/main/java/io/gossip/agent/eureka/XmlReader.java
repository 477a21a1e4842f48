package io.gossip.agent.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static javax.xml.stream.XMLStreamConstants.CHARACTERS;
import static javax.xml.stream.XMLStreamConstants.DTD;
import static javax.xml.stream.XMLStreamConstants.END_DOCUMENT;
import static javax.xml.stream.XMLStreamConstants.END_ELEMENT;
import static javax.xml.stream.XMLStreamConstants.START_ELEMENT;

import java.io.StringReader;
import java.nio.charset.Charset;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;
import tools.jackson.databind.node.StringNode;

/** Turns Eureka's XML into the tree of its JSON: the reverse of {@link Format#XML}. It refuses a DTD, and so knows no entities. */
final class XmlReader {

    /** A registration has four levels. */
    private static final int MAX_DEPTH = 16;

    private static final Pattern ENCODING = Pattern.compile("<\\?xml[^>]*encoding\\s*=\\s*[\"']([^\"']*)");
    private static final Pattern ESCAPE = Pattern.compile("__|_-|_\\.(\\p{XDigit}{4})");

    private XmlReader() {}

    static JsonNode parse(byte[] xml) {
        XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        try {
            return content(factory.createXMLStreamReader(new StringReader(decode(xml))), 0);
        } catch (XMLStreamException | IllegalArgumentException e) {
            throw RejectedRequestException.invalid("The body is not valid XML");
        }
    }

    /** Not left to the parser, which prints invalid bytes to the standard error. */
    private static String decode(byte[] xml) {
        String text = new String(xml, UTF_8);
        Matcher declared = ENCODING.matcher(text);
        return declared.lookingAt()
                ? new String(xml, Charset.forName(declared.group(1)))
                : text.replaceFirst("^\uFEFF", "");
    }

    /** Reads up to the end of the current element, or of the document. Of the attributes, only a port's {@code enabled} has a meaning. */
    private static JsonNode content(XMLStreamReader in, int depth) throws XMLStreamException {
        if (depth > MAX_DEPTH) {
            throw RejectedRequestException.invalid("The XML may have " + MAX_DEPTH + " levels");
        }
        String enabled = in.isStartElement() ? in.getAttributeValue(null, "enabled") : null;
        ObjectNode tree = Format.object();
        StringBuilder text = new StringBuilder();
        for (int event = in.next(); event != END_ELEMENT && event != END_DOCUMENT; event = in.next()) {
            if (event == START_ELEMENT) {
                tree.set(unescape(in.getLocalName()), content(in, depth + 1));
            } else if (event == CHARACTERS) {
                text.append(in.getText());
            } else if (event == DTD) {
                throw RejectedRequestException.invalid("The XML must not have a DTD");
            }
        }
        if (!tree.isEmpty()) {
            return tree;
        }
        return enabled == null
                ? StringNode.valueOf(text.toString())
                : tree.put("$", text.toString()).put("@enabled", enabled);
    }

    private static String unescape(String name) {
        return ESCAPE.matcher(name)
                .replaceAll(escape -> Matcher.quoteReplacement(
                        switch (escape.group()) {
                            case "__" -> "_";
                            case "_-" -> "$";
                            default -> Character.toString(Integer.parseInt(escape.group(1), 16));
                        }));
    }
}
