package org.quorate.pacemaker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.cib.ElementText;
import org.quorate.cib.TicketCib;
import org.quorate.model.OptionKind;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.Tickets;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;

/** {@code crm_ticket}: the tickets of this site. Booth uses it to grant and revoke them. */
final class CrmTicket {

    static final OptionParser OPTIONS = CommonOptions.parser().value("ticket", "-t").flag("info", "-l")
            .flag("details", "-L").flag("raw", "-w").flag("query-xml", "-q").flag("grant", "-g")
            .flag("revoke", "-r").flag("standby", "-s").flag("activate", "-a").value("get-attr", "-G")
            .value("set-attr", "-S").value("delete-attr", "-D").flag("cleanup", "-C")
            .value("attr-value", "-v").value("default", "-d").flag("force", "-f").flag("quiet", "-Q");

    private static final List<String> CHANGES = List.of("grant", "revoke", "standby", "activate", "set-attr",
            "delete-attr");

    private final Given given;
    private final LocalCluster cluster;
    private final SortedMap<String, SortedMap<String, String>> tickets;

    private CrmTicket(Given given, LocalCluster cluster) {
        this.given = given;
        this.cluster = cluster;
        tickets = Tickets.of(cluster.state().configuration());
    }

    static ToolStep run(Given given, LocalCluster cluster) {
        var command = new CrmTicket(given, cluster);
        return CHANGES.stream().anyMatch(given::has) || given.has("cleanup")
                ? command.change()
                : command.show();
    }

    private SortedMap<String, String> known() {
        return tickets.getOrDefault(given.needed("ticket"), new TreeMap<>());
    }

    // ----- queries

    private ToolStep show() {
        if (given.has("get-attr")) {
            var name = given.needed("get-attr");
            var value = known().getOrDefault(name, given.text("default").orElse(""));
            if (value.isEmpty()) {
                throw new Refused(CrmExit.NO_SUCH,
                        "ticket '" + given.needed("ticket") + "' has no '" + name + "'");
            }
            return ToolStep.Says.out(value);
        }
        if (given.has("query-xml")) {
            return new ToolStep.Says(CrmExit.OK,
                    ElementText.indented(TicketCib.element(cluster.state().configuration())), "");
        }
        var lines = tickets.entrySet().stream()
                .filter(ticket -> given.text("ticket").filter(name -> !name.equals(ticket.getKey()))
                        .isEmpty())
                .map(ticket -> given.has("raw") ? ticket.getKey() : line(ticket)).toList();
        return new ToolStep.Says(CrmExit.OK, MonitorText.text(lines), "");
    }

    private String line(Map.Entry<String, SortedMap<String, String>> ticket) {
        var values = ticket.getValue();
        var line = ticket.getKey() + "\t" + (isOn(values, "granted") ? "granted" : "revoked")
                + (isOn(values, "standby") ? " [standby]" : "");
        return given.has("details") ? line + " " + values : line;
    }

    private static boolean isOn(Map<String, String> values, String name) {
        return OptionKind.isTrue(values.getOrDefault(name, "false"));
    }

    // ----- changing

    private ToolStep change() {
        var ticket = given.needed("ticket");
        if (ticket.length() > 255 || ticket.chars().anyMatch(Character::isWhitespace)) {
            throw new Refused(CrmExit.USAGE, "a ticket name must have no blanks and at most 255 characters");
        }
        var edits = new ArrayList<ConfigurationEdit>();
        var gone = given.has("cleanup")
                ? List.copyOf(known().keySet())
                : given.all("delete-attr").stream()
                        .filter(name -> known().containsKey(name))
                        .toList();
        if (!gone.isEmpty()) {
            edits.add(Tickets.unset(ticket, gone));
        }
        var wanted = wanted();
        wanted.entrySet().removeIf(entry -> entry.getValue().equals(known().get(entry.getKey())));
        if (!wanted.isEmpty()) {
            edits.add(Tickets.set(ticket, wanted));
        }
        return new ToolStep.Edits(edits, ToolStep.Says.NOTHING);
    }

    private SortedMap<String, String> wanted() {
        var wanted = new TreeMap<String, String>();
        var names = given.all("set-attr");
        var values = given.all("attr-value");
        if (names.size() != values.size()) {
            throw new Refused(CrmExit.USAGE, "each --set-attr needs an --attr-value");
        }
        for (int i = 0; i < names.size(); i++) {
            wanted.put(names.get(i), values.get(i));
        }
        if (given.has("grant") || given.has("revoke")) {
            wanted.put("granted", Boolean.toString(given.oneOf("grant", "revoke").equals("grant")));
        }
        if (given.has("grant") && !isOn(known(), "granted")) {
            wanted.put("last-granted", Long.toString(cluster.now().getEpochSecond()));
        }
        if (given.has("standby") || given.has("activate")) {
            wanted.put("standby", Boolean.toString(given.oneOf("standby", "activate").equals("standby")));
        }
        return wanted;
    }
}
