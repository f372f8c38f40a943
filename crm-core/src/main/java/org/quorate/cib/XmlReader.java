package org.quorate.cib;

import com.ctc.wstx.api.WstxInputProperties;
import com.ctc.wstx.stax.WstxInputFactory;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.codehaus.stax2.XMLInputFactory2;

/**
 * Reads XML into elements, with Woodstox. Document types and external entities are refused, so it reads
 * nothing but the bytes that it is given. Comments inside the root are kept.
 */
public final class XmlReader {

    /** The maximum nesting depth. A CIB needs about ten levels. */
    private static final int MAX_DEPTH = 100;

    private XmlReader() {}

    /** The input is not well-formed, or has what a CIB must not have. */
    public static final class Malformed extends RuntimeException {

        private static final long serialVersionUID = 1;

        private final String what;
        private final String where;

        Malformed(String what, String where) {
            super(what + " (at " + where + ")", null, false, false);
            this.what = what;
            this.where = where;
        }

        public String what() {
            return what;
        }

        /** The line and column. */
        public String where() {
            return where;
        }
    }

    /** Reads the one element of a text, or throws {@link Malformed}. */
    public static Element read(String text) {
        return read(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a document in the encoding that it declares, or throws {@link Malformed}. */
    public static Element read(byte[] bytes) {
        try {
            var in = factory().createXMLStreamReader(new ByteArrayInputStream(bytes));
            try {
                return document(in);
            } catch (XMLStreamException e) {
                throw malformed(e, where(Objects.requireNonNullElse(e.getLocation(), in.getLocation())));
            } finally {
                in.close();
            }
        } catch (XMLStreamException e) {
            throw malformed(e, "line 1");
        }
    }

    private static XMLInputFactory factory() {
        var factory = new WstxInputFactory();
        // Otherwise an error in a text would be thrown later, and unchecked.
        factory.setProperty(XMLInputFactory2.P_LAZY_PARSING, false);
        // A value can be as long as the input, which has its own limit.
        factory.setProperty(WstxInputProperties.P_MAX_ATTRIBUTE_SIZE, Integer.MAX_VALUE);
        factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
        factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
        factory.setProperty(XMLInputFactory.IS_REPLACING_ENTITY_REFERENCES, true);
        factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
        factory.setProperty(XMLInputFactory.IS_COALESCING, true);
        return factory;
    }

    private static Element document(XMLStreamReader in) throws XMLStreamException {
        Element root = null;
        while (in.hasNext()) {
            switch (in.next()) {
                case XMLStreamConstants.DTD -> throw new Malformed(
                        "a CIB must not have a document type declaration", where(in.getLocation()));
                case XMLStreamConstants.START_ELEMENT -> root = new ElementReader(in).read();
                default -> {
                    // ignore comments, processing instructions and white space around the root
                }
            }
        }
        if (root == null) {
            throw new Malformed("there is no element in it", where(in.getLocation()));
        }
        return root;
    }

    /** Reads one element and its descendants, without recursion. */
    private record ElementReader(XMLStreamReader in) {

        /** An element whose end has not been read yet. */
        private record Open(String name, SequencedMap<String, String> attributes, List<Element> children,
                StringBuilder text, List<String> comments) {}

        Element read() throws XMLStreamException {
            var stack = new ArrayList<Open>();
            stack.add(open());
            while (true) {
                switch (in.next()) {
                    case XMLStreamConstants.START_ELEMENT -> {
                        if (stack.size() >= MAX_DEPTH) {
                            throw new Malformed("elements are nested more than " + MAX_DEPTH
                                    + " deep", where(in.getLocation()));
                        }
                        stack.add(open());
                    }
                    case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA ->
                        stack.getLast().text().append(in.getText());
                    case XMLStreamConstants.ENTITY_REFERENCE -> throw new Malformed(
                            "the entity &" + in.getLocalName() + "; is not known", where(in.getLocation()));
                    case XMLStreamConstants.END_ELEMENT -> {
                        var done = close(stack.removeLast());
                        if (stack.isEmpty()) {
                            return done;
                        }
                        var parent = stack.getLast();
                        parent.children().add(XmlComments.adopt(parent.name(), parent.comments(), done));
                    }
                    case XMLStreamConstants.COMMENT ->
                        stack.getLast().comments().add(XmlComments.decoded(in.getText()));
                    default -> {
                        // Processing instructions are ignored.
                    }
                }
            }
        }

        private Open open() {
            var attributes = new LinkedHashMap<String, String>();
            for (var i = 0; i < in.getAttributeCount(); i++) {
                attributes.put(in.getAttributeLocalName(i), in.getAttributeValue(i));
            }
            return new Open(in.getLocalName(), attributes, new ArrayList<>(), new StringBuilder(),
                    new ArrayList<>());
        }

        private static Element close(Open open) {
            return new Element(open.name(), open.attributes(), open.children(),
                    open.text().toString().strip(), open.comments());
        }
    }

    private static String where(Location location) {
        return "line " + location.getLineNumber() + ", column " + location.getColumnNumber();
    }

    /** The second line of the parser's message only repeats the position. */
    private static Malformed malformed(XMLStreamException e, String where) {
        return new Malformed("this is not well-formed XML: "
                + String.valueOf(e.getMessage()).lines().findFirst().orElse(""), where);
    }
}
