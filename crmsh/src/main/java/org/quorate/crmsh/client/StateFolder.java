package org.quorate.crmsh.client;

import java.nio.file.Path;
import java.util.Map;

/** The folder for a user's persistent shell state: {@code XDG_STATE_HOME/quorate}. */
public final class StateFolder {

    private StateFolder() {}

    public static Path of(Map<String, String> environment) {
        var state = environment.getOrDefault("XDG_STATE_HOME", "");
        var home = state.isEmpty()
                ? Path.of(System.getProperty("user.home", "/"), ".local", "state")
                : Path.of(state);
        return home.resolve("quorate");
    }
}
