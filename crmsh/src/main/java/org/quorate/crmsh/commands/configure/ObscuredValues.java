package org.quorate.crmsh.commands.configure;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.model.Secrets;

/** The {@code obscure:GLOB} arguments of {@code show}, which hide the values whose names match. */
record ObscuredValues(List<String> words) {

    private static final String PREFIX = "obscure:";
    private static final Pattern PAIR_OR_TAG = Pattern.compile(
            "<nvpair\\b(?:[^>\"]++|\"[^\"]*+\")*+>|<(?:[^>\"]++|\"[^\"]*+\")*+>(?=\\s*+(?:<|\\z))"
                    + "|([\\w.#-]++)=(?:\"(?:[^\"\\\\]++|\\\\.)*+\"|\\S*+)");
    private static final Pattern NAME = Pattern.compile("\\sname=\"([^\"]*)\"");

    List<String> otherWords() {
        return words.stream().filter(word -> !word.startsWith(PREFIX)).toList();
    }

    /** The printed text, or XML, with those values masked. */
    String in(String text) {
        if (otherWords().size() == words.size()) {
            return text;
        }
        return PAIR_OR_TAG.matcher(text).replaceAll(found -> Matcher.quoteReplacement(
                found.group(1) == null ? tag(found.group()) : pair(found.group(1), found.group())));
    }

    private String pair(String name, String pair) {
        return hides(name) ? name + "=\"" + Secrets.MASK + "\"" : pair;
    }

    private String tag(String tag) {
        var name = NAME.matcher(tag);
        return name.find() && hides(name.group(1))
                ? tag.replaceFirst("(\\svalue=\")[^\"]*", "$1" + Secrets.MASK)
                : tag;
    }

    boolean hides(String name) {
        return words.stream().filter(word -> word.startsWith(PREFIX))
                .anyMatch(word -> Selection.matchesGlob(word.substring(PREFIX.length()), name));
    }
}
