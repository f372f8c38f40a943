package org.quorate.crmsh.commands;

import java.util.List;
import org.quorate.crmsh.client.ShadowCibs;

/** The levels that edit the configuration. */
final class ConfigurationLevels {

    static final List<String> NAMES = List.of("cib", "configure");

    private ConfigurationLevels() {}

    static Level make(String name, Shell shell) {
        var session = shell.session();
        return switch (name) {
            case "cib" -> new CibLevel(session, ShadowCibs.of(session.environment()));
            case "configure" -> new ConfigureLevel(session);
            default -> throw new IllegalArgumentException("no level: " + name);
        };
    }
}
