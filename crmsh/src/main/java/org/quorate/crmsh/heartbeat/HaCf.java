package org.quorate.crmsh.heartbeat;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.quorate.crmsh.imported.SavedText;
import org.quorate.crmsh.imported.Word;
import org.quorate.membership.NodeName;
import org.quorate.model.Problem;
import org.quorate.model.text.Suggestion;

/**
 * The settings in {@code ha.cf} that affect resources. Other directives are reported with their
 * replacement.
 *
 * @param nodes the nodes in file order
 * @param failback whether a group moves back when its node returns
 * @param fencing whether a takeover required fencing
 * @param pinged the hosts that {@code ipfail} pings; empty without {@code ipfail}
 */
record HaCf(List<NodeName> nodes, Failback failback, Fencing fencing, List<String> pinged,
        List<Problem> leftOut, List<Problem> problems) {

    /** Whether Heartbeat fenced lost nodes. */
    enum Fencing {
        DEVICES, NONE
    }

    /** Whether a group moves back to its preferred node. */
    enum Failback {
        BACK, STAYS
    }

    private static final String LINKS = "nodes are linked by the addresses that `quorated setup` is given"
            + " (n1=10.0.0.1 n2=10.0.0.2)";
    private static final String TIMES = "one option sets all timers; on a slow network, raise it: "
            + "property failure-detection=";
    private static final String LOGS = "the log is /var/log/quorate/quorated.log";
    private static final String NOT_NEEDED = "nothing here needs it";
    private static final String FENCE_DEVICE = "make a fence device instead: crm configure primitive "
            + "fence-NODE stonith:AGENT params ...; see docs/operate/fencing.md";

    private static final Map<String, String> ADVICE = advice();

    /** The names of all known directives. */
    static final Set<String> DIRECTIVES = directives();

    HaCf {
        nodes = List.copyOf(nodes);
        pinged = List.copyOf(pinged);
        leftOut = List.copyOf(leftOut);
        problems = List.copyOf(problems);
    }

    private static Map<String, String> advice() {
        var advice = new HashMap<String, String>();
        List.of("ucast", "ucast6", "bcast", "mcast", "mcast6", "udpport", "serial", "baud", "rtprio")
                .forEach(word -> advice.put(word, LINKS));
        List.of("logfile", "logfacility", "debugfile", "debug", "use_logd", "conn_logd_time", "syslogmsgfmt")
                .forEach(word -> advice.put(word, LOGS));
        List.of("keepalive", "warntime", "initdead", "deadping", "hopfudge", "max_rexmit_delay", "realtime",
                "nice_failback_time", "apiauth", "uuidfrom", "compression", "compression_threshold",
                "traditional_compression", "coredumps", "hbgenmethod", "hbversion", "msgfmt", "cluster",
                "autojoin", "normalpoll", "memreserve", "deadlink", "event")
                .forEach(word -> advice.put(word, NOT_NEEDED));
        advice.put("stonith", FENCE_DEVICE);
        advice.put("stonith_host", FENCE_DEVICE);
        advice.put("watchdog", "write `watchdog = auto` into /etc/quorate/quorated.conf of each node");
        return Map.copyOf(advice);
    }

    private static Set<String> directives() {
        var all = new TreeSet<>(ADVICE.keySet());
        all.addAll(List.of("node", "auto_failback", "nice_failback", "ping", "ping_group", "ping6", "respawn",
                "deadtime", "crm", "pacemaker"));
        return Set.copyOf(all);
    }

    static HaCf read(SavedText file) {
        var reader = new Reader();
        Lines.of(file).forEach(reader::directive);
        return reader.done();
    }

    /** Collects the directives in order. */
    private static final class Reader {

        private final List<NodeName> nodes = new ArrayList<>();
        private final List<String> hosts = new ArrayList<>();
        private final List<Word> pings = new ArrayList<>();
        private final List<Problem> leftOut = new ArrayList<>();
        private final List<Problem> problems = new ArrayList<>();
        private Failback failback = Failback.BACK;
        private Fencing fencing = Fencing.NONE;
        private boolean comparesPings;

        private void directive(List<Word> words) {
            var name = words.getFirst();
            var rest = words.subList(1, words.size());
            switch (name.text().toLowerCase(Locale.ROOT)) {
                case "node" -> rest.forEach(this::node);
                case "auto_failback" -> value(name, rest, Map.of("on", Failback.BACK, "off", Failback.STAYS,
                        "legacy", Failback.BACK));
                // This is the older name of auto_failback, with the opposite meaning.
                case "nice_failback" -> value(name, rest, Map.of("on", Failback.STAYS, "off", Failback.BACK));
                case "ping", "ping6" -> ping(name, rest);
                case "ping_group" -> ping(name, rest.isEmpty() ? rest : rest.subList(1, rest.size()));
                case "respawn" -> respawn(name, rest);
                case "deadtime" -> leaveOut(words, TIMES + seconds(rest));
                case "crm", "pacemaker" -> crm(name, rest);
                default -> other(words);
            }
        }

        /** Converts a time to a crm duration. A bare number means seconds. */
        private static String seconds(List<Word> rest) {
            var said = rest.isEmpty() ? "10" : rest.getFirst().text();
            return said.matches("[0-9]+") ? said + "s" : said;
        }

        private void node(Word word) {
            if (!NodeName.isValid(word.text())) {
                problems.add(word.problem("'" + word.text() + "' is not a node name"));
            } else if (!nodes.contains(new NodeName(word.text()))) {
                nodes.add(new NodeName(word.text()));
            }
        }

        private void value(Word name, List<Word> rest, Map<String, Failback> meanings) {
            var said = rest.isEmpty() ? "" : rest.getFirst().text();
            Optional.ofNullable(meanings.get(said.toLowerCase(Locale.ROOT))).ifPresentOrElse(
                    meant -> failback = meant,
                    () -> problems.add(name.problem(name.text() + " is "
                            + String.join(" or ", new TreeSet<>(meanings.keySet())) + ", not '" + said
                            + "'")));
        }

        private void ping(Word name, List<Word> rest) {
            pings.add(name);
            rest.forEach(host -> hosts.add(host.text()));
        }

        private void respawn(Word name, List<Word> rest) {
            if (rest.stream().anyMatch(word -> word.text().endsWith("/ipfail"))) {
                comparesPings = true;
            } else {
                leaveOut(name, rest,
                        "a program that runs on every node is a clone: crm configure primitive ID "
                                + "ocf:quorate:anything params binfile=PROGRAM, then clone ID-clone ID");
            }
        }

        private void crm(Word name, List<Word> rest) {
            var said = rest.isEmpty() ? "" : rest.getFirst().text();
            if (!List.of("off", "no", "false", "0").contains(said)) {
                problems.add(name.problem("with '" + name.text() + " " + said + "' this cluster is run by "
                        + "Pacemaker, which does not look at haresources; save its configuration with "
                        + "`cibadmin --query > cib.xml` and take it over with: "
                        + "crm configure load xml replace cib.xml"));
            }
        }

        private void other(List<Word> words) {
            var name = words.getFirst();
            var advice = ADVICE.get(name.text());
            if (advice == null) {
                problems.add(name.problem("ha.cf has no directive '" + name.text() + "'"
                        + Suggestion.hint(name.text(), DIRECTIVES)));
            } else if (name.text().startsWith("stonith")) {
                fencing = Fencing.DEVICES;
                // The arguments contain passwords, so they are not shown.
                leaveOut(name, List.of(), advice);
            } else {
                leaveOut(words, advice);
            }
        }

        private void leaveOut(List<Word> words, String instead) {
            leaveOut(words.getFirst(), words.subList(1, words.size()), instead);
        }

        private void leaveOut(Word name, List<Word> rest, String instead) {
            var said = new StringBuilder(name.text());
            rest.forEach(word -> said.append(' ').append(word.text()));
            leftOut.add(name.problem("'" + said + "' is left out: " + instead));
        }

        private HaCf done() {
            if (!comparesPings) {
                pings.forEach(name -> leaveOut(name, List.of(), "without ipfail it moves nothing; an arbiter "
                        + "decides which side continues after a network split (quorated setup --arbiter)"));
            }
            return new HaCf(nodes, failback, fencing, comparesPings ? hosts : List.of(), leftOut, problems);
        }
    }
}
