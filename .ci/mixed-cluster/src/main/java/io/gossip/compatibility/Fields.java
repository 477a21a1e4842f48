package io.gossip.compatibility;

import java.io.StringReader;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import org.w3c.dom.Node;
import org.xml.sax.InputSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Documents as lines, one for each value. A document offers all that another one does if it has all of its lines. */
final class Fields {

    private Fields() {}

    /** The path and the type of each value. */
    static List<String> types(JsonNode document) {
        return json(document, "", path -> true).toList();
    }

    /** Each value with its path. */
    static List<String> ofJson(String document) {
        return ofJson(document, path -> false);
    }

    /** The same, with only the type of the values that vary. */
    static List<String> ofJson(String document, Predicate<String> varies) {
        return json(JsonMapper.shared().readTree(document), "", varies).toList();
    }

    /** Each text and attribute with its path, or only the path if the text varies. */
    static List<String> ofXml(String document, Predicate<String> varies) throws Exception {
        Node root = DocumentBuilderFactory.newDefaultInstance()
                .newDocumentBuilder()
                .parse(new InputSource(new StringReader(document)))
                .getDocumentElement();
        return xml(root, "", varies).toList();
    }

    private static Stream<String> json(JsonNode node, String path, Predicate<String> varies) {
        if (node.isObject()) {
            return node.properties().stream()
                    .flatMap(field -> json(field.getValue(), path + "." + field.getKey(), varies));
        }
        if (node.isArray()) {
            return node.valueStream().flatMap(element -> json(element, path + "[]", varies));
        }
        return node.isNull()
                ? Stream.empty()
                : Stream.of(path + ": " + (varies.test(path) ? node.getNodeType() : node));
    }

    private static Stream<String> xml(Node node, String parent, Predicate<String> varies) {
        if (node.getNodeType() == Node.TEXT_NODE) {
            return Stream.of(varies.test(parent) ? parent : parent + ": " + node.getNodeValue());
        }
        String path = parent + (node.getNodeType() == Node.ATTRIBUTE_NODE ? "/@" : "/") + node.getNodeName();
        Stream<Node> attributes = IntStream.range(
                        0, node.hasAttributes() ? node.getAttributes().getLength() : 0)
                .mapToObj(i -> node.getAttributes().item(i));
        Stream<Node> children = Stream.iterate(node.getFirstChild(), child -> child != null, Node::getNextSibling);
        return Stream.concat(
                Stream.of(path), Stream.concat(attributes, children).flatMap(child -> xml(child, path, varies)));
    }
}
