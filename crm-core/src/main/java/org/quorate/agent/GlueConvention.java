package org.quorate.agent;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * How the command {@code stonith} runs the fencing plugins of cluster-glue, such as {@code external/ipmi}
 * (stonith(8)). A plugin gets the node's own name, as under Pacemaker, and never an alias.
 */
public final class GlueConvention {

    /** Plugins give their reasons to syslog only, unless these variables say otherwise. */
    private static final Map<String, String> LOG_TO_STDERR = Map.of("HA_LOGD", "no", "HA_LOGFACILITY", "none",
            "HA_LOGFILE", "/dev/stderr");

    private GlueConvention() {}

    /** The arguments that print a plugin's metadata. */
    public static List<String> metadataArguments(String plugin) {
        return List.of("-t", plugin, "-m");
    }

    /** Every plugin has these actions, but its metadata lists only those of a resource. */
    public static AgentMetadata completed(AgentMetadata metadata) {
        return metadata.withActions(Stream
                .of(FenceAction.REBOOT, FenceAction.OFF, FenceAction.ON, FenceAction.LIST)
                .map(action -> new AgentMetadata.Action(action.word(), Duration.ZERO, Duration.ZERO, 0, ""))
                .toList());
    }

    /** The arguments for one call. */
    public static List<String> arguments(FenceCall call) {
        var word = FenceRequest.actionWord(call).strip().toLowerCase(Locale.ROOT);
        var request = switch (word) {
            case "monitor", "status" -> Stream.of("-S");
            case "list" -> Stream.of("-l");
            case "reboot" -> Stream.of("-T", "reset", call.target());
            case "poweroff" -> Stream.of("-T", "off", call.target());
            case "poweron" -> Stream.of("-T", "on", call.target());
            default -> Stream.of("-T", word, call.target());
        };
        return Stream.concat(Stream.of("-t", call.device().agent(), "-E"), request).toList();
    }

    /** The parameters go into the environment, where other users cannot read a password. */
    public static Map<String, String> variables(FenceCall call) {
        var variables = FenceRequest.configured(call.device());
        if (!call.target().isEmpty()) {
            variables.putIfAbsent("nodename", call.target());
        }
        variables.putAll(LOG_TO_STDERR);
        return variables;
    }
}
