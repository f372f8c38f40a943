package org.quorate.codec;

import java.util.ArrayList;
import java.util.List;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.quorate.cib.Element;
import org.w3c.dom.Document;
import org.w3c.dom.Node;
import org.w3c.dom.NodeList;

/** Finds elements by XPath 1.0. */
public final class CibXPath {

    private static final String WAY = "way";

    private CibXPath() {}

    /**
     * Returns the selected elements in document order, each as a path of child indexes from the root.
     *
     * @throws CodecException if the text is not valid XPath, or selects anything but elements
     */
    public static List<List<Integer>> select(Element root, String xpath) {
        try {
            var document = DocumentBuilderFactory.newDefaultInstance().newDocumentBuilder().newDocument();
            document.appendChild(node(document, root, List.of()));
            var found = (NodeList) XPathFactory.newDefaultInstance().newXPath().evaluate(xpath, document,
                    XPathConstants.NODESET);
            var ways = new ArrayList<List<Integer>>();
            for (int i = 0; i < found.getLength(); i++) {
                ways.add(way(found.item(i)));
            }
            return ways;
        } catch (XPathExpressionException e) {
            var why = e.getCause() == null ? e.getMessage() : e.getCause().getMessage();
            throw new CodecException("this is not an XPath that selects elements: " + why, "");
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK's XML parser is not available", e);
        }
    }

    /** Converts elements only, because no caller needs the text between them. */
    private static Node node(Document document, Element element, List<Integer> way) {
        var node = document.createElement(element.name());
        element.attributes().forEach(node::setAttribute);
        node.setUserData(WAY, way, null);
        for (int child = 0; child < element.children().size(); child++) {
            var further = new ArrayList<>(way);
            further.add(child);
            node.appendChild(node(document, element.children().get(child), List.copyOf(further)));
        }
        return node;
    }

    @SuppressWarnings("unchecked")
    private static List<Integer> way(Node found) {
        if (found.getUserData(WAY) instanceof List<?> way) {
            return (List<Integer>) way;
        }
        throw new CodecException("it selects something that is not an element", "");
    }
}
