package org.quorate.codec;

import java.nio.charset.StandardCharsets;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;
import org.quorate.cib.XmlReader;

/**
 * Pacemaker's CIB as XML: {@code <cib>} with {@code <configuration>} and {@code <status>}. Unknown content is
 * kept.
 */
public final class CibXml {

    private CibXml() {}

    /**
     * Reads a CIB.
     *
     * @throws CodecException with line and column, if the bytes are not a CIB
     */
    public static Cib read(byte[] bytes) {
        var root = readElement(bytes);
        if (!root.is("cib")) {
            throw new CodecException("the outermost element of a CIB is <cib>, not <" + root.name() + ">",
                    "line 1");
        }
        return new Cib(root);
    }

    /** Reads any element. */
    public static Element readElement(byte[] bytes) {
        try {
            return XmlReader.read(bytes);
        } catch (XmlReader.Malformed e) {
            throw new CodecException(e.what(), e.where());
        }
    }

    /** Writes a CIB so that it reads back unchanged. */
    public static byte[] write(Cib cib) {
        return write(cib.root()).getBytes(StandardCharsets.UTF_8);
    }

    /** Writes an element, indented by two spaces per level. */
    public static String write(Element element) {
        return ElementText.indented(element);
    }
}
