package org.quorate.crmsh.commands.session;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.api.control.AgentXml;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.codec.ChangeReplies.ToolOutput;
import org.quorate.codec.CibXml;
import org.quorate.codec.Json;
import org.quorate.membership.NodeName;
import org.quorate.pacemaker.Invocation;
import org.quorate.pacemaker.LocalCluster;
import org.quorate.pacemaker.Surroundings;
import org.quorate.pacemaker.ToolStep;
import org.quorate.pacemaker.Tools;
import org.quorate.state.ClusterState;

/** Runs Quorate's versions of Pacemaker's query tools: in the daemon, or in this process on a CIB file. */
public final class PacemakerTools {

    private final Session session;

    public PacemakerTools(Session session) {
        this.session = session;
    }

    /** Returns the tool's output. Refuses with the tool's message if it fails. */
    public String output(String tool, String... arguments) {
        var file = session.cibFile();
        if (file.isPresent()) {
            return onFile(file.get().toString(), tool, List.of(arguments));
        }
        return onCluster(tool, List.of(arguments));
    }

    private String onCluster(String tool, List<String> arguments) {
        var reply = session.api().onCluster(() -> session.api().ask("/v1/agent/command",
                Json.object().put("command", tool).put("arguments", Json.texts(arguments))))
                .as(ToolOutput.class);
        return checked(reply.exit(), reply.out(), reply.error());
    }

    /** The cluster's CIB, also while a shadow CIB is in use. */
    public Cib liveCib() {
        return CibXml.read(onCluster("cibadmin", List.of("-Q")).getBytes(StandardCharsets.UTF_8));
    }

    /** The {@code node_state} elements of the CIB. */
    public List<Element> nodeStates() {
        return CibXml.read(output("cibadmin", "-Q").getBytes(StandardCharsets.UTF_8)).nodeStates();
    }

    private String onFile(String file, String tool, List<String> arguments) {
        var call = new Invocation(tool, arguments, new TreeMap<>(Map.of("CIB_file", file)),
                new TreeMap<>(Map.of(file, NamedFiles.read(file))));
        var noCluster = new LocalCluster(ClusterState.EMPTY, new NodeName("localhost"), "",
                LocalCluster.Quorum.LOST, Set.of(), Instant.now());
        if (Tools.run(call, noCluster, Surroundings.none(ZoneId.systemDefault(),
                new AgentXml())) instanceof ToolStep.Says(var exit, var out, var error)) {
            return checked(exit.code(), out, error);
        }
        throw new IllegalArgumentException(tool + " " + arguments + " does more than read");
    }

    private static String checked(long exit, String out, String error) {
        if (exit != 0) {
            throw Refusal.because(error.strip());
        }
        return out.stripTrailing();
    }
}
