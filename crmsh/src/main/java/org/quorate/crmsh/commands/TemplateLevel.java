package org.quorate.crmsh.commands;

import java.util.List;

/** {@code crm template}: crmsh's older wizards. Each command only names its replacement. */
final class TemplateLevel implements Level {

    @Override
    public String name() {
        return "template";
    }

    @Override
    public List<Command> commands() {
        return List.of(Command.replaced("list", "list the wizards with: crm script list"),
                Command.replaced("new", "make a draft with: crm script verify SCRIPT NAME=VALUE ... >FILE"),
                Command.replaced("show", "see the result with: crm script verify SCRIPT NAME=VALUE ..."),
                Command.replaced("edit", "a draft is a file or a shadow CIB: crm -c CIB configure edit"),
                Command.replaced("load", "a draft is a file or a shadow CIB: crm cib use CIB"),
                Command.replaced("delete", "a draft is a file or a shadow CIB: crm cib delete CIB"),
                Command.replaced("apply", "use crm script run SCRIPT, or: crm configure load update FILE"));
    }
}
