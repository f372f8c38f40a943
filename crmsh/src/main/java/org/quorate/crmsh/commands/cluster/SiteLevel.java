package org.quorate.crmsh.commands.cluster;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.codec.Json;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.KnownNames;
import org.quorate.crmsh.commands.session.Level;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellCommand;
import org.quorate.crmsh.commands.session.ShellCommand.Arity;
import org.quorate.crmsh.commands.session.Workspace;
import org.quorate.model.Configuration;
import org.quorate.model.Constraint;
import org.quorate.model.OptionKind;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Tickets;

/** {@code crm site}: the tickets that this site holds. */
public final class SiteLevel implements Level {

    private static final String GRANTED = "granted";
    private static final String LAST_GRANTED = "last-granted";
    private static final String STANDBY = "standby";

    private final Session session;
    private final List<ShellCommand> commands;

    public SiteLevel(Session session) {
        this.session = session;
        commands = List
                .of(ShellCommand.of("ticket", "grant|revoke|standby|activate|show|time|delete <ticket>",
                        Arity.of(2, 2), this::ticket).withJson());
    }

    @Override
    public String name() {
        return "site";
    }

    @Override
    public List<ShellCommand> commands() {
        return commands;
    }

    /** One line for each ticket. */
    static List<String> lines(Configuration configuration) {
        return tickets(configuration).entrySet().stream().map(entry -> line(entry.getKey(), entry.getValue()))
                .toList();
    }

    /** The tickets that have a state or that a constraint names. */
    private static SortedMap<String, SortedMap<String, String>> tickets(Configuration configuration) {
        var tickets = new TreeMap<>(Tickets.of(configuration));
        for (var constraint : configuration.constraints()) {
            if (constraint instanceof Constraint.Ticket dependency) {
                tickets.putIfAbsent(dependency.ticket(), new TreeMap<>());
            }
        }
        return tickets;
    }

    private static String line(String ticket, Map<String, String> state) {
        return "ticket " + ticket + " is " + (isOn(state, GRANTED) ? GRANTED : "revoked")
                + (isOn(state, STANDBY) ? ", in standby" : "");
    }

    private static boolean isOn(Map<String, String> state, String name) {
        return OptionKind.isTrue(state.getOrDefault(name, "false"));
    }

    private void ticket(Arguments arguments) {
        var verb = arguments.choice(0, "grant", "revoke", STANDBY, "activate", "show", "time", "delete");
        var ticket = arguments.text(1);
        if (!ticket.matches("\\S{1,255}")) {
            throw Refusal.usage("a ticket name must have 1 to 255 characters and no blanks");
        }
        var tickets = tickets(Workspace.read(session).configuration());
        if (!verb.equals("grant")) {
            KnownNames.check("ticket", ticket, tickets.keySet());
        }
        var state = tickets.getOrDefault(ticket, new TreeMap<>());
        switch (verb) {
            case "grant" -> grant(ticket, state);
            case "revoke" -> commit(Tickets.set(ticket, Map.of(GRANTED, "false")));
            case STANDBY, "activate" ->
                commit(Tickets.set(ticket, Map.of(STANDBY, Boolean.toString(verb.equals(STANDBY)))));
            case "delete" -> commit(Tickets.unset(ticket, List.copyOf(state.keySet())));
            default -> show(arguments, state);
        }
    }

    private void grant(String ticket, Map<String, String> state) {
        if (isOn(state, GRANTED)) {
            return;
        }
        if (!session
                .confirms("This cluster cannot tell whether another site holds " + ticket + ". Grant it?")) {
            throw Refusal.because("nothing done");
        }
        commit(Tickets.set(ticket,
                Map.of(GRANTED, "true", LAST_GRANTED, Long.toString(Instant.now().getEpochSecond()))));
    }

    private void show(Arguments arguments, Map<String, String> state) {
        var ticket = arguments.text(1);
        var seconds = state.getOrDefault(LAST_GRANTED, "");
        var time = seconds.matches("\\d{1,12}")
                ? Instant.ofEpochSecond(Long.parseLong(seconds)).toString()
                : "";
        if (arguments.wantsJson()) {
            session.say(Json.object().put("ticket", ticket).put(GRANTED, isOn(state, GRANTED))
                    .put(STANDBY, isOn(state, STANDBY)).putUnlessEmpty("lastGranted", time).done());
        } else if (arguments.text(0).equals("show")) {
            session.say(line(ticket, state));
        } else {
            session.say("ticket " + ticket
                    + (time.isEmpty() ? " was never granted" : " was last granted at " + time));
        }
    }

    private void commit(ConfigurationEdit edit) {
        session.edit(List.of(edit));
        session.waitIfAsked();
    }
}
