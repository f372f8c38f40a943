package org.quorate.decision.situation;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Operation;
import org.quorate.model.Resource.Primitive;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.rules.NodeFacts;
import org.quorate.state.work.Work;

/**
 * Detects operations that ran with an outdated definition. A node records the result of {@link #of} in each
 * {@link org.quorate.state.OpRecord}, and the scheduler compares it with the current one.
 */
public final class DefinitionDigests {

    private static final int BYTES = 12;

    private DefinitionDigests() {}

    /**
     * The digest of the parameters on that node. For a probe or monitor it includes its timeout and own
     * parameters.
     */
    public static String of(EffectiveAttributes attributes, Primitive primitive, NodeFacts node,
            Work.Run run) {
        return run.task() == Work.Task.MONITOR
                ? ofMonitor(attributes, primitive, node, run.key())
                : ofParameters(attributes, primitive, node);
    }

    /** The digest of the parameters that are not reloadable. If it changes, a restart is needed. */
    public static String ofOthers(EffectiveAttributes attributes, Primitive primitive, NodeFacts node,
            Set<String> reloadable) {
        var others = new TreeMap<>(attributes.parameters(primitive, node));
        others.keySet().removeAll(reloadable);
        return digest(primitive.agent().toString(), others);
    }

    static String ofParameters(EffectiveAttributes attributes, Primitive primitive, NodeFacts node) {
        return digest(primitive.agent().toString(), attributes.parameters(primitive, node));
    }

    static String ofMonitor(EffectiveAttributes attributes, Primitive primitive, NodeFacts node, String key) {
        var all = new TreeMap<>(attributes.parameters(primitive, node));
        attributes.operation(primitive, key).map(Operation::params)
                .ifPresent(own -> all.putAll(own.values()));
        Duration timeout = attributes.timeout(primitive, key);
        return digest(primitive.agent() + " " + timeout.toMillis(), all);
    }

    /** A short hash of a line and some values. */
    public static String digest(String head, SortedMap<String, String> values) {
        var text = new StringBuilder(head);
        values.forEach((name, value) -> text.append('\n').append(name.length()).append(' ').append(name)
                .append(value.length()).append(' ').append(value));
        try {
            var hash = MessageDigest.getInstance("SHA-256")
                    .digest(text.toString().getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(hash, 0, BYTES);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
