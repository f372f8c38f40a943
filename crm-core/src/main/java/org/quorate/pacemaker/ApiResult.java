package org.quorate.pacemaker;

import java.util.List;
import org.quorate.cib.Element;
import org.quorate.cib.ElementText;

/** The envelope of a successful answer to {@code --output-as xml}. */
final class ApiResult {

    private static final String VERSION = "2.25";

    private ApiResult() {}

    static String text(Invocation call, List<Element> content) {
        return ElementText.indented(Element
                .of("pacemaker-result", "api-version", VERSION, "request",
                        call.command() + " " + String.join(" ", call.arguments()))
                .withChildren(content).withChild(Element.of("status", "code", "0", "message", "OK")));
    }
}
