package org.quorate.crmsh.commands.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The values of {@code crm options}.
 *
 * @param values the preferences that were set; the others have their defaults
 * @param file the file that stores them as {@code name = value} lines; null if they are not saved
 */
public record UserPreferences(Map<Preference, String> values, @Nullable Path file) {

    public static final UserPreferences DEFAULTS = new UserPreferences(Map.of(), null);

    public UserPreferences {
        values = Map.copyOf(values);
    }

    /** Reads {@code XDG_CONFIG_HOME/quorate/crm.conf}. */
    public static UserPreferences of(Map<String, String> environment) {
        var folder = environment.getOrDefault("XDG_CONFIG_HOME", "");
        var home = environment.getOrDefault("HOME", System.getProperty("user.home", "/"));
        return in(
                (folder.isEmpty() ? Path.of(home, ".config") : Path.of(folder)).resolve("quorate/crm.conf"));
    }

    /** Reads a file, which need not exist. Refuses a wrong line. */
    public static UserPreferences in(Path file) {
        var read = new UserPreferences(Map.of(), file);
        int number = 0;
        try {
            for (var line : Files.isReadable(file) ? Files.readAllLines(file) : List.<String>of()) {
                number++;
                if (!line.isBlank() && !line.strip().startsWith("#")) {
                    read = read.with(line);
                }
            }
            return read;
        } catch (IOException e) {
            throw Refusal.because(file + ": cannot be read (" + e.getMessage() + ")");
        } catch (Refusal e) {
            throw Refusal.because(file + ", line " + number + ": " + e.getMessage());
        }
    }

    public String get(Preference preference) {
        return values.getOrDefault(preference, preference.defaultValue());
    }

    public boolean isOn(Preference preference) {
        return get(preference).equals("yes");
    }

    /** Whether {@code output} lists a style, such as {@code uppercase}. */
    public boolean hasOutput(String style) {
        return List.of(get(Preference.OUTPUT).split(",", -1)).contains(style);
    }

    /** Returns a copy with a {@code name=value} assignment applied. */
    public UserPreferences with(String assignment) {
        var parts = assignment.split("=", 2);
        if (parts.length < 2) {
            throw Refusal.usage("expected OPTION=VALUE, got '" + assignment + "'");
        }
        return with(Preference.named(parts[0].strip()), parts[1].strip());
    }

    public UserPreferences with(Preference preference, String value) {
        var changed = new HashMap<>(values);
        changed.put(preference, preference.checked(value));
        return new UserPreferences(changed, file);
    }

    public UserPreferences reset() {
        return new UserPreferences(Map.of(), file);
    }

    /** The preferences in the file, without this session's unsaved changes. */
    public UserPreferences saved() {
        return file == null ? DEFAULTS : in(file);
    }

    public void save() {
        if (file == null) {
            return;
        }
        var lines = new ArrayList<String>();
        new TreeMap<>(values).forEach((name, value) -> lines.add(name.word() + " = " + value));
        try {
            var next = Files.createTempFile(Files.createDirectories(file.toAbsolutePath().getParent()),
                    ".crm", "");
            Files.move(Files.write(next, lines), file, StandardCopyOption.ATOMIC_MOVE);
        } catch (IOException e) {
            throw Refusal.because(file + ": cannot be written (" + e.getMessage() + ")");
        }
    }
}
