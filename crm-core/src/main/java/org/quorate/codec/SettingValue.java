package org.quorate.codec;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the value of a line of {@code quorated.conf} as people write it: with quotes, or a comment after it.
 */
public final class SettingValue {

    private static final Pattern QUOTED = Pattern
            .compile("(?:\"([^\"]*)\"|'([^']*)'|\u201c([^\u201d]*)\u201d)\\s*(?:#.*)?");
    private static final Set<String> PATHS = Set.of("data", "run", "log");

    private SettingValue() {}

    /**
     * Earlier releases took quotes and comments as part of the value. A path that exists under that name is
     * kept.
     *
     * @param folder that of the settings file
     */
    public static String of(String key, String written, Path folder) {
        var plain = plain(written);
        return !plain.equals(written) && PATHS.contains(key) && !written.contains("\0")
                && Files.exists(folder.resolve(written)) ? written : plain;
    }

    /** The value without its quotes and comment. */
    public static String plain(String written) {
        var quoted = QUOTED.matcher(written);
        return quoted.matches()
                ? Stream.of(1, 2, 3).map(quoted::group).filter(Objects::nonNull).findFirst().orElse("")
                : written.replaceFirst("\\s+#.*", "");
    }
}
