package org.quorate.model.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Parses numbers as Pacemaker does: it reads the leading digits and ignores the rest, so 3.6 is 3. */
public final class LeadingNumber {

    private static final Pattern WHOLE = Pattern.compile("\\s*([+-]?\\d{1,18})");

    private LeadingNumber() {}

    /** The integer at the start of the text, up to 18 digits; empty if there is none. */
    public static Optional<Long> parse(String text) {
        var match = WHOLE.matcher(text);
        return match.lookingAt() ? Optional.of(Long.parseLong(match.group(1))) : Optional.empty();
    }
}
