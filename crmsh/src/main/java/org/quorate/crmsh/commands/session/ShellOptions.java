package org.quorate.crmsh.commands.session;

import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command-line options before the first command.
 *
 * @param limit the timeout of commands that wait
 * @param message the commit message; if empty, the command line is used
 */
public record ShellOptions(Set<Flag> flags, Duration limit, String message, @Nullable Path settings,
        @Nullable Path socket, UserPreferences preferences) {

    public static final Duration LIMIT = Duration.ofSeconds(60);
    public static final ShellOptions NONE = new ShellOptions(EnumSet.noneOf(Flag.class), LIMIT, "", null,
            null);

    /** The flags. */
    public enum Flag {
        /** Proceed despite warnings, and without asking. */
        FORCE,
        /** Wait until the cluster has finished the actions that the command causes. */
        WAIT,
        /** Answer no to every question. */
        NO,
        /** Commands come from a person at the prompt. */
        PROMPT
    }

    public ShellOptions {
        flags = Set.copyOf(flags);
    }

    public ShellOptions(Set<Flag> flags, Duration limit, String message, @Nullable Path settings,
            @Nullable Path socket) {
        this(flags, limit, message, settings, socket, UserPreferences.DEFAULTS);
    }

    public ShellOptions withPreferences(UserPreferences changed) {
        return new ShellOptions(flags, limit, message, settings, socket, changed);
    }

    /** Whether the command line or a preference sets the flag. */
    public boolean has(Flag flag) {
        return flags.contains(flag) || (flag == Flag.WAIT && preferences.isOn(Preference.WAIT))
                || (flag == Flag.FORCE && preferences.isOn(Preference.FORCE) && !flags.contains(Flag.NO));
    }

    public Optional<Path> settingsFile() {
        return Optional.ofNullable(settings);
    }

    public Optional<Path> socketFile() {
        return Optional.ofNullable(socket);
    }
}
