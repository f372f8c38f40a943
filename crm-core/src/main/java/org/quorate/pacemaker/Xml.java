package org.quorate.pacemaker;

import java.util.List;
import org.quorate.cib.Element;

/** The XML operations that need a full parser. */
public interface Xml {

    /** The root element. Throws {@link Unreadable} if the text is not an XML document. */
    Element read(String text);

    /**
     * The elements that an XPath selects, each as the child indexes from the root. Throws {@link Unreadable}
     * if the XPath is invalid or selects anything but elements.
     */
    List<List<Integer>> select(Element root, String xpath);

    /** A parse error, with a one-line message. */
    final class Unreadable extends RuntimeException {

        private static final long serialVersionUID = 1;

        public Unreadable(String why) {
            super(why, null, false, false);
        }
    }
}
