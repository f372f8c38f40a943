package org.quorate.access;

import java.util.List;
import java.util.Optional;
import org.quorate.cib.Element;

/** Evaluates XPath. */
@FunctionalInterface
public interface Selector {

    /** The selected elements, each as a path of child indexes. Empty if the text is no XPath of elements. */
    Optional<List<List<Integer>>> select(Element root, String xpath);
}
