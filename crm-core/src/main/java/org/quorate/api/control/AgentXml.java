package org.quorate.api.control;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.quorate.cib.Element;
import org.quorate.codec.CibXPath;
import org.quorate.codec.CibXml;
import org.quorate.codec.CodecException;
import org.quorate.pacemaker.Xml;

/** Reads and writes XML for the commands that agents call. */
public final class AgentXml implements Xml {

    @Override
    public Element read(String text) {
        try {
            return CibXml.readElement(text.getBytes(StandardCharsets.UTF_8));
        } catch (CodecException e) {
            throw new Unreadable(String.valueOf(e.getMessage()));
        }
    }

    @Override
    public List<List<Integer>> select(Element root, String xpath) {
        try {
            return CibXPath.select(root, xpath);
        } catch (CodecException e) {
            throw new Unreadable(e.what());
        }
    }

    /** As a {@link org.quorate.access.Selector}. */
    public static Optional<List<List<Integer>>> selected(Element root, String xpath) {
        try {
            return Optional.of(CibXPath.select(root, xpath));
        } catch (CodecException e) {
            return Optional.empty();
        }
    }
}
