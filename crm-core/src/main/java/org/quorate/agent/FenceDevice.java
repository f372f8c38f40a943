package org.quorate.agent;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.model.AgentName;
import org.quorate.model.Resource.Primitive;

/**
 * A configured fence device: a resource of class stonith. Pacemaker's {@code pcmk_*} parameters say which
 * nodes it can fence and what it calls them (pacemaker-fenced(7)). Node names are case-insensitive, as in
 * Pacemaker.
 *
 * @param agent such as {@code fence_ipmilan}, or the plugin {@code external/ipmi}
 */
public record FenceDevice(String id, String agent, SortedMap<String, String> parameters) {

    private static final String HOST_CHECK = "pcmk_host_check";
    /** Separates the pairs of a map, unless escaped with a backslash. */
    private static final String PAIRS = "(?<!\\\\)[;\\s]+";
    private static final String SIDES = "(?<!\\\\)[:=]";

    public FenceDevice {
        parameters = Collections.unmodifiableSortedMap(withActions(parameters));
        if (AgentName.parse("stonith:" + agent).isEmpty()) {
            throw new IllegalArgumentException("not a fence agent: '" + agent + "'");
        }
    }

    /** The device with all its sets of parameters, whatever their rules. */
    public static FenceDevice of(Primitive primitive) {
        var parameters = new TreeMap<String, String>();
        primitive.params().reversed().forEach(set -> parameters.putAll(set.values()));
        return new FenceDevice(primitive.id().value(), primitive.agent().type(), parameters);
    }

    /** Translates the fence agents' own {@code action=off} into {@code pcmk_reboot_action=off}. */
    private static SortedMap<String, String> withActions(SortedMap<String, String> parameters) {
        var all = new TreeMap<>(parameters);
        var action = all.getOrDefault("action", "").toLowerCase(Locale.ROOT);
        if (!action.isBlank() && !action.equals(FenceAction.REBOOT.word())) {
            all.putIfAbsent("pcmk_reboot_action", action);
            if (!action.equals(FenceAction.OFF.word())) {
                all.putIfAbsent("pcmk_off_action", action);
            }
        }
        return all;
    }

    /**
     * Describes the first parameter that cannot be passed, because the agent reads one line per parameter.
     */
    public Optional<String> multilineProblem() {
        return parameters.entrySet().stream()
                .filter(entry -> !entry.getKey().startsWith("pcmk_") && isMultiline(entry.getKey(),
                        entry.getValue()))
                .map(entry -> "'" + entry.getKey() + "' has more than one line").findFirst();
    }

    static boolean isMultiline(String name, String value) {
        return name.contains("=") || name.contains("\n") || value.strip().contains("\n");
    }

    /** How to learn which nodes the device can fence. */
    public enum HostCheck {

        STATIC_LIST("static-list"), DYNAMIC_LIST("dynamic-list"), STATUS("status"), NONE("none");

        private final String word;

        HostCheck(String word) {
            this.word = word;
        }

        public String word() {
            return word;
        }
    }

    /** The value of {@code pcmk_host_check}, if it is set. */
    public Optional<HostCheck> configuredCheck() {
        return parameter(HOST_CHECK)
                .flatMap(word -> Arrays.stream(HostCheck.values())
                        .filter(check -> check.word().equalsIgnoreCase(word.strip())).findFirst());
    }

    /**
     * The effective {@code pcmk_host_check}. Its default depends on the other parameters and on the agent's
     * actions.
     */
    public HostCheck hostCheck(AgentMetadata metadata) {
        var configured = configuredCheck();
        if (configured.isPresent()) {
            return configured.get();
        }
        if (!staticHosts().isEmpty()) {
            return HostCheck.STATIC_LIST;
        }
        if (metadata.supports(FenceAction.LIST)) {
            return HostCheck.DYNAMIC_LIST;
        }
        return metadata.supports(FenceAction.STATUS) ? HostCheck.STATUS : HostCheck.NONE;
    }

    /** Whether a device can fence a node, as far as its parameters tell. */
    public enum Cover {
        YES, NO,
        /** The device itself has to be asked. */
        ASK
    }

    public Cover covers(String node) {
        var check = configuredCheck();
        var hosts = staticHosts();
        boolean isStatic = check.map(HostCheck.STATIC_LIST::equals).orElse(!hosts.isEmpty());
        if (isStatic) {
            return hosts.contains(node) ? Cover.YES : Cover.NO;
        }
        return check.equals(Optional.of(HostCheck.NONE)) ? Cover.YES : Cover.ASK;
    }

    /** The nodes named in {@code pcmk_host_list} and {@code pcmk_host_map}. */
    public SortedSet<String> staticHosts() {
        var hosts = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
        hosts.addAll(hostMap().keySet());
        parameter("pcmk_host_list").ifPresent(list -> hosts.addAll(words(list, "[\\s,;]+")));
        return Collections.unmodifiableSortedSet(hosts);
    }

    /**
     * Whether the answer to {@code list} has the node. A line has a name, and often an alias: {@code
     * 3,web-1}.
     */
    public boolean isListedIn(String answer, String node) {
        return words(answer, "[\\s,;]+|\\\\n").stream().anyMatch(alias(node)::equalsIgnoreCase);
    }

    /** The device's name for a node: from {@code pcmk_host_map}, else the node's own. */
    public String alias(String node) {
        return hostMap().getOrDefault(node, node);
    }

    /** {@code pcmk_delay_base} for a node: one time for all, or {@code n1:5s;n2:0}. */
    public Optional<String> delayBase(String node) {
        return parameter("pcmk_delay_base").map(String::strip)
                .flatMap(text -> text.matches(".*[:=].*")
                        ? Optional.ofNullable(pairs(text).get(node))
                        : Optional.of(text));
    }

    /** A parameter that is set and not blank. */
    public Optional<String> parameter(String name) {
        return Optional.ofNullable(parameters.get(name)).filter(value -> !value.isBlank());
    }

    /**
     * Parses {@code pcmk_host_map}, such as {@code n1:1;n2:2,3}. It also accepts {@code =}, and blanks
     * between the pairs.
     */
    private SortedMap<String, String> hostMap() {
        return parameter("pcmk_host_map").map(FenceDevice::pairs)
                .orElseGet(() -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER));
    }

    /** Parses a map from node to value, such as {@code n1:1;n2:2,3}. */
    static SortedMap<String, String> pairs(String text) {
        var map = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
        for (var pair : words(text, PAIRS)) {
            var sides = pair.split(SIDES, 2);
            if (sides.length == 2 && !sides[0].isEmpty() && !sides[1].isEmpty()) {
                map.put(plain(sides[0]), plain(sides[1]));
            }
        }
        return map;
    }

    /** The first word of a node-to-value map that is not a pair. */
    static Optional<String> unpaired(String text) {
        return words(text, PAIRS).stream().filter(pair -> {
            var sides = pair.split(SIDES, 2);
            return sides.length < 2 || sides[0].isEmpty() || sides[1].isEmpty();
        }).findFirst();
    }

    private static String plain(String escaped) {
        return escaped.replaceAll("\\\\(.)", "$1");
    }

    private static List<String> words(String text, String separators) {
        return Arrays.stream(text.split(separators)).filter(word -> !word.isEmpty()).toList();
    }
}
