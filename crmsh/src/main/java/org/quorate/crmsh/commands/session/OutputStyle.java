package org.quorate.crmsh.commands.session;

import java.util.Locale;
import java.util.regex.Pattern;
import org.quorate.display.Paint;

/** Applies the option {@code output} to text that {@link Paint} has coloured. */
final class OutputStyle {

    private static final Pattern COLOUR = Pattern.compile("\u001b\\[[0-9;]*m");
    private static final Pattern KEYWORD = Pattern
            .compile(Paint.Tone.KEYWORD.around("(\\w+)").replace("[", "\\["));

    private OutputStyle() {}

    static String plain(String painted) {
        return COLOUR.matcher(painted).replaceAll("");
    }

    static String withUpperCaseKeywords(String painted) {
        return KEYWORD.matcher(painted)
                .replaceAll(word -> Paint.Tone.KEYWORD.around(word.group(1).toUpperCase(Locale.ROOT)));
    }
}
