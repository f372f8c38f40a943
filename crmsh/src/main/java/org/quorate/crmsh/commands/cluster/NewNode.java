package org.quorate.crmsh.commands.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.crmsh.client.DaemonPlace;
import org.quorate.crmsh.commands.hosts.Hosts;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.membership.NodeName;

/**
 * A machine that is about to become a node.
 *
 * @param host the ssh destination
 * @param interfaces one for each heartbeat link
 * @param addresses the address on each interface; IPv6 in brackets
 */
record NewNode(String host, String name, List<String> interfaces, List<String> addresses) {

    private static final Pattern DEFAULT_ROUTE = Pattern.compile("(?m)^default .*?dev (\\S+)");
    private static final Pattern ADDRESS = Pattern
            .compile("(?m)^\\d+: (\\S+)\\s+inet6? ([^/\\s]+).* scope global");

    /**
     * Asks a machine for its name and addresses. Refuses one that lacks Quorate or already has settings.
     *
     * @param wanted interfaces or addresses; none for the interface of the default route
     */
    static NewNode probe(Hosts hosts, String host, List<String> wanted, Path settings) {
        return look(hosts, host, wanted,
                refuseIfThere(settings.toString(), "; if its daemon is off: crm cluster start")
                        + (settings.equals(DaemonPlace.SETTINGS)
                                ? refuseIfThere(ClusterBootstrap.DATA + "/applied", "")
                                : ""));
    }

    /** This machine's addresses on those interfaces. */
    static List<String> addresses(Hosts hosts, List<String> wanted) {
        return look(hosts, Hosts.HERE, wanted, "").addresses();
    }

    private static NewNode look(Hosts hosts, String host, List<String> wanted, String checks) {
        var text = hosts.run(host, checks + Hosts.program("quorated", "--version")
                + " >/dev/null && uname -n && PATH=$PATH:/usr/sbin:/sbin"
                + " && ip -o route show && ip -o addr show").orRefuse().text();
        var name = text.lines().findFirst().orElse("");
        if (!NodeName.isValid(name)) {
            throw Refusal.because(host + ": its host name '" + name + "' cannot be a node name");
        }
        var found = ADDRESS.matcher(text).results().toList();
        var usual = Stream.concat(DEFAULT_ROUTE.matcher(text).results(), found.stream())
                .map(match -> match.group(1)).findFirst().orElse("any interface");
        var links = (wanted.isEmpty() ? List.of(usual) : wanted).stream().map(word -> found.stream()
                .filter(match -> match.group(1).equals(word) || match.group(2).equals(word)).findFirst()
                .orElseThrow(() -> Refusal
                        .because(name + " has no address for " + word + "; choose an interface with -i")))
                .toList();
        return new NewNode(host, name, links.stream().map(link -> link.group(1)).toList(),
                links.stream()
                        .map(link -> link.group(2).contains(":") ? "[" + link.group(2) + "]" : link.group(2))
                        .toList());
    }

    private static String refuseIfThere(String file, String advice) {
        return "if " + Hosts.line("test", "-e", file) + "; then "
                + Hosts.line("echo", "it is part of a cluster already: " + file + " exists" + advice)
                + " >&2; exit 1; fi; ";
    }

    /** The node as an argument of {@code quorated setup}. */
    String setupWord() {
        return name + "=" + String.join(",", addresses);
    }
}
