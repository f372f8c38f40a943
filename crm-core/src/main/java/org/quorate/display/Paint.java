package org.quorate.display;

import org.quorate.model.text.Printable;

/** Colours text by meaning, if the screen supports colours. */
public record Paint(boolean isOn) {

    /** The meaning of a colour. */
    public enum Tone {

        GOOD("32"), BAD("31;1"), WARNING("33"), QUIET("2"), STRONG("1"), KEYWORD("33"), NAME("36"), SCORE(
                "35");

        private final String code;

        Tone(String code) {
            this.code = code;
        }

        public String around(String text) {
            return "\u001b[" + code + "m" + text + "\u001b[0m";
        }
    }

    /** The width of a text, not counting colour codes. */
    public static int columns(String painted) {
        int columns = 0;
        boolean isCode = false;
        for (int i = 0; i < painted.length(); i++) {
            char c = painted.charAt(i);
            isCode = isCode || c == '\u001b';
            columns += isCode ? 0 : 1;
            isCode = isCode && c != 'm';
        }
        return columns;
    }

    /** The text with no terminal control codes other than the colour. */
    public String as(Tone tone, String text) {
        var shown = Printable.line(text);
        return isOn && !text.isEmpty() ? tone.around(shown) : shown;
    }
}
