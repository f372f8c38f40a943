package org.quorate.executor.check;

import java.io.FileInputStream;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.quorate.agent.check.Finding;

/** The file check. */
final class LocalTargets {

    private static final int LONGEST = 64;
    private static final Pattern NUMBER = Pattern.compile("\\s*(-?\\d{1,9})(\\s.*)?", Pattern.DOTALL);

    private LocalTargets() {}

    /** The number at the beginning of the file; an empty file has none, and counts as 0. */
    static Finding file(String path, CheckAttempt attempt) throws IOException {
        try (var file = attempt.opened(new FileInputStream(path))) {
            var text = new String(file.readNBytes(LONGEST), StandardCharsets.UTF_8);
            var number = NUMBER.matcher(text);
            return text.isBlank()
                    ? new Finding.Counted(0)
                    : number.matches()
                            ? new Finding.Counted(Long.parseLong(number.group(1)))
                            : new Finding.Failed(path + " does not begin with a number");
        } catch (FileNotFoundException e) {
            return new java.io.File(path).exists()
                    ? new Finding.Failed(String.valueOf(e.getMessage()))
                    : new Finding.Counted(0);
        }
    }
}
