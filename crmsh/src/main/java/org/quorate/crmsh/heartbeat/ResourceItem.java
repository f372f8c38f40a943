package org.quorate.crmsh.heartbeat;

import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.imported.Word;
import org.quorate.model.text.IpAddress;

/**
 * One resource on a haresources line: {@code SCRIPT::ARGUMENT::...}, or a bare address.
 *
 * @param word the entry as written in the file
 */
record ResourceItem(Word word, String script, List<String> arguments) {

    static final String ADDRESS = "IPaddr";
    private static final String SEPARATOR = "::";

    ResourceItem {
        arguments = List.copyOf(arguments);
    }

    static ResourceItem of(Word word) {
        var text = word.text();
        int slash = text.indexOf('/');
        if (IpAddress.looksLikeAddress(slash < 0 ? text : text.substring(0, slash))) {
            return new ResourceItem(word, ADDRESS, List.of(text));
        }
        int end = text.indexOf(SEPARATOR);
        if (end < 0) {
            return new ResourceItem(word, text, List.of());
        }
        var script = text.substring(0, end);
        var rest = text.substring(end + SEPARATOR.length());
        if (script.equals("IPv6addr")) {
            // An IPv6 address can itself contain "::".
            return new ResourceItem(word, ADDRESS, List.of(rest));
        }
        var arguments = new ArrayList<>(List.of(rest.split(SEPARATOR, -1)));
        while (!arguments.isEmpty() && arguments.getLast().isEmpty()) {
            arguments.removeLast();
        }
        return new ResourceItem(word, script, arguments);
    }

    boolean isAddress() {
        return script.equals(ADDRESS) || script.equals("IPaddr2");
    }

    boolean isDisk() {
        return script.equals("drbddisk");
    }
}
