package org.quorate.policy.operation;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.quorate.cib.Element;
import org.quorate.model.text.Numbers;
import org.quorate.policy.cluster.ActiveNode;
import org.quorate.policy.cluster.HistoryEntry;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource;

/**
 * Uses digests to check whether an operation ran with the parameters that are configured now. A digest is the
 * MD5 sum of an XML element with the parameters in order of name.
 */
public final class Digests {

    /** The result of comparing a recorded operation with the configuration. */
    public enum Comparison {
        SAME,
        /** The parameters of a recurring operation changed. It is rescheduled. */
        DIFFERENT,
        /** Only parameters that the agent can reload changed. */
        RELOADABLE,
        /** A parameter changed that the agent reads only at start. */
        NEEDS_RESTART
    }

    /** The attribute of a history entry that says whether its definition is still current. */
    public static final String DEFINITION = "definition";
    public static final String SAME = "same";
    public static final String CHANGED = "changed";
    /** The definition changed, and the agent can reload it. */
    public static final String RELOADABLE = "reloadable";

    private static final String ADDRESS = "addr";
    private static final String NODE_NAME = "#uname";

    private static final Set<String> NOT_DIGESTED = Set.of("id", "crm_feature_set", "op-digest", "on_node",
            "on_node_uuid", "physical-host");

    /** The cluster's own fence device parameters, apart from those that begin with {@code pcmk_}. */
    private static final Set<String> FENCE_PARAMETERS = Set.of("provides", "stonith-timeout");

    private final OperationSettings settings;
    private final MessageDigest sum;

    public Digests(OperationSettings settings) {
        this.settings = settings;
        try {
            sum = MessageDigest.getInstance("MD5");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has MD5", e);
        }
    }

    /** Whether the address of a connection is that of the node on which its container will run. */
    public boolean dependsOnAssignment(Primitive resource) {
        return isConnection(resource)
                && NODE_NAME.equals(settings.parameters(resource, null).get(ADDRESS));
    }

    private static boolean isConnection(Primitive resource) {
        return resource.remoteNode().isPresent() && resource.container().isPresent();
    }

    /**
     * Compares the configured parameters with those of a recorded operation.
     *
     * @param node where the operation ran
     */
    public Comparison compare(Primitive resource, HistoryEntry entry, Node node) {
        var told = recordedComparison(entry);
        if (told != null) {
            return told;
        }
        var comparison = compareAll(resource, entry, node);
        if (comparison == Comparison.SAME || isOnlySecretDifferent(resource, entry.detail().xml(), node)) {
            return Comparison.SAME;
        }
        if (entry.intervalMs() > 0 || comparison == Comparison.NEEDS_RESTART) {
            return comparison;
        }
        return entry.detail().xml().attribute("op-restart-digest").isPresent()
                && settings.parametersOf(resource, entry.task(), 0).isEmpty()
                        ? Comparison.RELOADABLE
                        : Comparison.NEEDS_RESTART;
    }

    /** Whether any parameter differs, including secret ones. If so, a recorded failure no longer counts. */
    public boolean differs(Primitive resource, HistoryEntry entry, Node node) {
        var told = recordedComparison(entry);
        return (told == null ? compareAll(resource, entry, node) : told) != Comparison.SAME;
    }

    /** The verdict stored in the entry; null if the writer of the CIB did not compare the definitions. */
    private static @Nullable Comparison recordedComparison(HistoryEntry entry) {
        return switch (entry.detail().xml().attribute(DEFINITION, "")) {
            case SAME -> Comparison.SAME;
            case CHANGED -> entry.intervalMs() == 0 ? Comparison.NEEDS_RESTART : Comparison.DIFFERENT;
            case RELOADABLE -> Comparison.RELOADABLE;
            default -> null;
        };
    }

    private Comparison compareAll(Primitive resource, HistoryEntry entry, Node node) {
        var all = parameters(resource, entry.task(), entry.intervalMs(), node);
        all.putAll(settings.parametersOf(resource, entry.task(), entry.intervalMs()));
        return compare(all, entry.detail().xml());
    }

    /** The digest of the parameters with which a fence device unfences a node. */
    public String ofDevice(Primitive device, Node node, Set<String> leftOut) {
        var all = parameters(device, "", 0, node);
        all.keySet().removeAll(leftOut);
        return digest(all);
    }

    /** The digest of an operation as it would be carried out now. */
    public String of(Primitive resource, String task, long intervalMs, Node node) {
        var all = parameters(resource, task, intervalMs, node);
        all.putAll(settings.parametersOf(resource, task, intervalMs));
        return digest(all);
    }

    private SortedMap<String, String> parameters(Primitive resource, String task, long intervalMs,
            Node node) {
        var all = new TreeMap<>(settings.parameters(resource, node));
        if (isConnection(resource) && NODE_NAME.equals(all.get(ADDRESS))) {
            host(resource).ifPresent(host -> all.put(ADDRESS, host.name()));
        }
        all.keySet().removeIf(name -> NOT_DIGESTED.contains(name) || name.startsWith("CRM_meta"));
        if (intervalMs > 0) {
            var meta = settings.meta(resource, task, intervalMs, node);
            all.put("CRM_meta_timeout", meta.getOrDefault("timeout", ""));
        }
        return all;
    }

    private static Optional<Node> host(Primitive connection) {
        return connection.container().flatMap(container -> container.placement().assignedTo()
                .or(() -> Optional.ofNullable(ActiveNode.of(container).node())));
    }

    private Comparison compare(SortedMap<String, String> all, Element recorded) {
        var restart = recorded.attribute("op-restart-digest");
        var restarting = restarting(all, recorded);
        var digest = digest(all);
        if (restart.isPresent()
                && !restart.get().equals(restarting.equals(all) ? digest : digest(restarting))) {
            return Comparison.NEEDS_RESTART;
        }
        var isSame = recorded.attribute("op-digest").filter(digest::equals).isPresent();
        return isSame ? Comparison.SAME : Comparison.DIFFERENT;
    }

    /** The parameters that need a restart: those that the entry lists, or all if it has no list. */
    private static SortedMap<String, String> restarting(SortedMap<String, String> all, Element recorded) {
        var listed = recorded.attribute("op-force-restart");
        if (listed.isEmpty()) {
            return all;
        }
        var kept = new TreeMap<>(all);
        kept.keySet().retainAll(words(listed.get()));
        return kept;
    }

    /** Passwords are masked in a saved CIB, so this compares only the other parameters. */
    private boolean isOnlySecretDifferent(Primitive resource, Element recorded, Node node) {
        var secure = recorded.attribute("op-secure-digest");
        if (secure.isEmpty()) {
            return false;
        }
        var kept = new TreeMap<>(settings.parameters(resource, node));
        if (resource.is(ScheduledResource.Flag.FENCE_DEVICE) && isFromBefore316(recorded)) {
            kept.keySet().removeIf(name -> name.startsWith("pcmk_") || FENCE_PARAMETERS.contains(name));
        }
        recorded.attribute("op-secure-params").ifPresent(list -> kept.keySet().removeAll(words(list)));
        return secure.get().equals(digest(kept));
    }

    /** Before feature set 3.16, this digest covered only the parameters that the agent declares. */
    private static boolean isFromBefore316(Element recorded) {
        var version = recorded.attribute("crm_feature_set", "").split("\\.", -1);
        return version.length < 2 || number(version[0]) < 3
                || (number(version[0]) == 3 && number(version[1]) < 16);
    }

    private static int number(String text) {
        return Numbers.isWhole(text, 9) ? Integer.parseInt(text) : 0;
    }

    private static Set<String> words(String list) {
        return Arrays.stream(list.strip().split("\\s+")).collect(Collectors.toSet());
    }

    String digest(SortedMap<String, String> parameters) {
        var text = new StringBuilder(" <parameters");
        parameters.forEach((name, value) -> text.append(' ').append(name).append("=\"")
                .append(escaped(value)).append('"'));
        text.append("/>\n");
        return HexFormat.of().formatHex(sum.digest(text.toString().getBytes(StandardCharsets.UTF_8)));
    }

    private static String escaped(String value) {
        return value.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;").replace("\"", "&quot;")
                .replace("\n", "&#10;").replace("\t", "&#9;").replace("\r", "&#13;");
    }
}
