package org.quorate.agent;

import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds a fence agent's stdin, as the fence agent API defines it. The keys are those that Pacemaker's fencer
 * sends ("stonith action create").
 */
public final class FenceRequest {

    /** The parameters that the cluster sets in each call. Users need not configure them. */
    static final Set<String> SET_BY_CLUSTER = Set.of("action", "nodename", "plug", "port");

    private static final String METHOD = "method";
    /** With it a reboot only requests a reset. With {@code onoff} it waits until the power is off. */
    private static final String CYCLE = "cycle";

    private FenceRequest() {}

    /** Whether the user has chosen that a reboot succeeds once the device has accepted a reset. */
    public static boolean onlyRequestsReset(FenceDevice device) {
        return device.parameter(METHOD).filter(method -> method.strip().equalsIgnoreCase(CYCLE)).isPresent();
    }

    /**
     * The {@code key=value} lines for one call.
     *
     * @param metadata tells whether the agent names its target {@code plug} or {@code port}
     */
    public static String lines(FenceCall call, AgentMetadata metadata) {
        var keys = configured(call.device());
        keys.put("action", actionWord(call));
        if (metadata.parameter(METHOD).filter(method -> method.defaultValue().equals(CYCLE)).isPresent()) {
            keys.putIfAbsent(METHOD, "onoff");
        }
        if (!call.target().isEmpty()) {
            keys.put("nodename", call.target());
            targetKey(call.device(), metadata).ifPresent(key -> {
                if (!keys.containsKey(key) || keys.getOrDefault(key, "").equals("dynamic")) {
                    keys.put(key, call.device().alias(call.target()));
                }
            });
        }
        var text = new StringBuilder();
        keys.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        return text.toString();
    }

    /** The action to send. {@code pcmk_reboot_action=off} and similar parameters override it. */
    static String actionWord(FenceCall call) {
        var word = call.action().word();
        return call.device().parameter("pcmk_" + word.replace('-', '_') + "_action").orElse(word);
    }

    private static Optional<String> targetKey(FenceDevice device, AgentMetadata metadata) {
        var configured = device.parameter("pcmk_host_argument");
        if (configured.isPresent()) {
            return configured.filter(key -> !key.equals("none"));
        }
        if (metadata.parameter("plug").isPresent()) {
            return Optional.of("plug");
        }
        return metadata.parameter("port").map(AgentMetadata.Parameter::name);
    }

    /** The parameters that are meant for the agent. */
    static SortedMap<String, String> configured(FenceDevice device) {
        var keys = new TreeMap<String, String>();
        device.parameters().forEach((name, value) -> {
            boolean ours = name.startsWith("pcmk_") || name.startsWith("CRM_meta_") || switch (name) {
                case "crm_feature_set", "action", "provides", "stonith-timeout" -> true;
                default -> false;
            };
            if (!ours) {
                keys.put(name, value);
            }
        });
        return keys;
    }
}
