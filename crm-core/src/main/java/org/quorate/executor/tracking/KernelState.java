package org.quorate.executor.tracking;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.quorate.agent.AgentCall;
import org.quorate.executor.folders.GuardianNotes;

/**
 * The routes, rules and virtual servers that killable agents put into the kernel. They outlive all processes,
 * so the commands that remove them are recorded for the guardian. Thread-safe, if each resource runs one
 * agent at a time.
 *
 * @param notes has a file for each such resource: a command per line, with tabs between its words
 */
record KernelState(Path notes) {

    /** Call before a start, and when a probe finds the resource running. */
    void note(AgentCall call) throws IOException {
        var commands = commands(call);
        if (!commands.isEmpty()) {
            GuardianNotes.write(notes.resolve(call.resource()), commands.stream()
                    .map(command -> String.join("\t", command.strip().split("\\s+"))).toList());
        }
    }

    void forget(String resource) throws IOException {
        Files.deleteIfExists(notes.resolve(resource));
    }

    /** What the agent's stop would run. As there, blanks separate the words, and no shell sees them. */
    static List<String> commands(AgentCall call) {
        return switch (call.agent().toString()) {
            case "ocf:heartbeat:Route" -> List.of("ip" + routeFamily(call) + " route del"
                    + option(call, "to", "destination") + option(call, "dev", "device")
                    + option(call, "via", "gateway") + option(call, "src", "source")
                    + option(call, "table", "table"));
            case "ocf:quorate:IProute" -> List.of("ip " + (value(call, "route").contains(":") ? "-6" : "-4")
                    + " route del " + value(call, "route"));
            // Without a selector, ip would delete the first rule, whichever that is.
            case "ocf:quorate:IPrule" -> value(call, "rule").isEmpty()
                    ? List.of()
                    : List.of("ip " + (value(call, "rule").contains(":") ? "-6" : "-4") + " rule del "
                            + value(call, "rule"));
            case "ocf:quorate:VirtualServer" ->
                List.of((value(call, "ipvsadm").isEmpty() ? "ipvsadm" : value(call, "ipvsadm")) + " -D "
                        + virtualService(call));
            case "ocf:quorate:IpvsSync" ->
                List.of("ipvsadm --stop-daemon master", "ipvsadm --stop-daemon backup");
            default -> List.of();
        };
    }

    private static String routeFamily(AgentCall call) {
        return value(call, "family").equals("ip6") ? " -6" : "";
    }

    private static String virtualService(AgentCall call) {
        var ip = value(call, "ip");
        if (ip.isEmpty()) {
            return "-f " + value(call, "fwmark");
        }
        return switch (value(call, "protocol")) {
            case "udp" -> "-u ";
            case "sctp" -> "--sctp-service ";
            default -> "-t ";
        } + (ip.contains(":") ? "[" + ip + "]" : ip) + ":" + value(call, "port");
    }

    private static String option(AgentCall call, String word, String parameter) {
        return value(call, parameter).isEmpty() ? "" : " " + word + " " + value(call, parameter);
    }

    private static String value(AgentCall call, String parameter) {
        return call.parameters().getOrDefault(parameter, "").strip();
    }
}
