package org.quorate.crmsh.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Preference;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.crmsh.commands.session.UserPreferences;

/** {@code crm options}: the user's preferences for the shell. */
final class OptionsLevel implements Level {

    private final Shell shell;
    private final Session session;
    private final List<ShellCommand> commands;

    OptionsLevel(Shell shell) {
        this.shell = shell;
        this.session = shell.session();
        var all = new ArrayList<>(List.of(
                ShellCommand.of("show", "[all|<option>]", Arity.of(0, 1), this::show).withJson(),
                ShellCommand.of("set", "<option> <value>", Arity.of(2, 2),
                        arguments -> set(Preference.named(arguments.text(0)), arguments.text(1))),
                ShellCommand.of("save", "", Arity.NONE, _ -> session.preferences().save()),
                ShellCommand.of("reset", "", Arity.NONE, _ -> change(UserPreferences::reset)),
                ShellCommand.replaced("add-quotes",
                        "each argument stays one word, so quote a value once for your shell:"
                                + " crm resource param web set options '-a -b'"),
                ShellCommand.replaced("colorscheme",
                        "colours come from the terminal's palette; change them there, or"
                                + " turn them off: crm options output plain"),
                ShellCommand.replaced("skill-level",
                        "no command is hidden; 'callers' in quorated.conf sets who may"
                                + " use the cluster"),
                ShellCommand.replaced("user",
                        "the daemon asks the kernel who calls; use: sudo -u USER crm ...")));
        for (var preference : Preference.values()) {
            all.add(ShellCommand.of(preference.word(), preference.usage(), Arity.of(1, 1),
                    arguments -> set(preference, arguments.text(0))));
        }
        commands = List.copyOf(all);
    }

    @Override
    public String name() {
        return "options";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    private void set(Preference preference, String value) {
        change(preferences -> preferences.with(preference, value));
    }

    /** A one-shot command saves its change, which would otherwise end with the process. */
    private void change(UnaryOperator<UserPreferences> change) {
        session.prefer(change.apply(session.preferences()));
        if (!shell.isInBatch() && !session.options().has(ShellOptions.Flag.PROMPT)) {
            change.apply(session.preferences().saved()).save();
        }
    }

    private void show(Arguments arguments) {
        var name = arguments.maybe(0).orElse("all");
        var values = new TreeMap<String, String>();
        (name.equals("all") ? List.of(Preference.values()) : List.of(Preference.named(name)))
                .forEach(each -> values.put(each.word(), session.preferences().get(each)));
        if (arguments.wantsJson()) {
            session.say(Json.texts(values));
        } else {
            values.forEach((option, value) -> session.say((option + " = " + value).strip()));
        }
    }
}
