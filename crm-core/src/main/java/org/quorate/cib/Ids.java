package org.quorate.cib;

import java.util.HashSet;
import java.util.Set;

/** Generates unique ids for elements that have none, as crmsh does. */
final class Ids {

    private final Set<String> taken = new HashSet<>();

    /** Returns a user-defined id unchanged. */
    String given(String id) {
        taken.add(id);
        return id;
    }

    /** The user-defined id if there is one, else an id generated from the owner and the kind. */
    String of(String given, String owner, String kind) {
        return given.isEmpty() ? made(owner + "-" + kind) : given(given);
    }

    /** The wanted id if it is free, else the first free one of {@code id-0}, {@code id-1}, ... */
    String made(String wanted) {
        var base = clean(wanted);
        var id = base;
        for (int i = 0; !taken.add(id); i++) {
            id = base + "-" + i;
        }
        return id;
    }

    /** The first of {@code id-0}, {@code id-1}, ... that is free. */
    String numbered(String id) {
        taken.add(clean(id));
        return made(id);
    }

    /** Replaces characters that an id may not have with dots. A leading digit gets a prefix. */
    private static String clean(String text) {
        var id = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            var c = text.charAt(i);
            var isPlain = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9')
                    || c == '-' || c == '_' || c == '.';
            id.append(isPlain ? c : '.');
        }
        return !id.isEmpty() && Character.isDigit(id.charAt(0)) ? "num-" + id : id.toString();
    }
}
