package org.quorate.crmsh.commands.configure;

import java.util.List;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.ShellCommand;

/** {@code crm template}: crmsh's older wizards. Each command only names its replacement. */
public final class TemplateLevel implements Level {

    @Override
    public String name() {
        return "template";
    }

    @Override
    public List<ShellCommand> commands() {
        return List.of(ShellCommand.replaced("list", "list the wizards with: crm script list"),
                ShellCommand.replaced("new",
                        "make a draft with: crm script verify SCRIPT NAME=VALUE ... >FILE"),
                ShellCommand.replaced("show", "see the result with: crm script verify SCRIPT NAME=VALUE ..."),
                ShellCommand.replaced("edit", "a draft is a file or a shadow CIB: crm -c CIB configure edit"),
                ShellCommand.replaced("load", "a draft is a file or a shadow CIB: crm cib use CIB"),
                ShellCommand.replaced("delete", "a draft is a file or a shadow CIB: crm cib delete CIB"),
                ShellCommand.replaced("apply",
                        "use crm script run SCRIPT, or: crm configure load update FILE"));
    }
}
