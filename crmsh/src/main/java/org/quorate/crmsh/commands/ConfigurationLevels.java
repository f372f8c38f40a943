package org.quorate.crmsh.commands;

import java.util.List;
import org.quorate.crmsh.commands.configure.AssistLevel;
import org.quorate.crmsh.commands.configure.CibLevel;
import org.quorate.crmsh.commands.configure.CibStatusLevel;
import org.quorate.crmsh.commands.configure.ConfigureLevel;
import org.quorate.crmsh.commands.configure.ScriptLevel;
import org.quorate.crmsh.commands.configure.TemplateLevel;
import org.quorate.crmsh.commands.session.Level;

/** The levels that edit the configuration. */
final class ConfigurationLevels {

    static final List<String> NAMES = List.of("assist", "cib", "cibstatus", "configure", "script",
            "template");

    private ConfigurationLevels() {}

    static Level make(String name, Shell shell) {
        var session = shell.session();
        if (name.equals("configure")) {
            return new ConfigureLevel(session);
        }
        // The other levels share the staged changes of configure.
        var configure = (ConfigureLevel) shell.level("configure");
        Runnable afterChange = () -> {
            if (!shell.isIn("configure")) {
                configure.finish();
            }
        };
        return switch (name) {
            case "assist" -> new AssistLevel(session, configure.staging(), afterChange);
            case "cib" -> new CibLevel(session, configure);
            case "cibstatus" -> new CibStatusLevel(session, configure);
            case "script" -> new ScriptLevel(session, configure.staging(), afterChange);
            case "template" -> new TemplateLevel();
            default -> throw new IllegalArgumentException("no level: " + name);
        };
    }
}
