package org.quorate.decision.situation;

import java.util.Locale;
import java.util.Optional;
import org.quorate.rules.ClusterOptions;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.model.Resource.Primitive;

/** What a failed operation leads to (Pacemaker Explained, "Operation Properties", on-fail). */
public enum FailureResponse {

    IGNORE, BLOCK, STOP, RESTART, STANDBY, FENCE;

    /**
     * The configured on-fail of the operation. The default is restart. For a stop it is fence, or block
     * without fencing.
     */
    public static FailureResponse of(Primitive primitive, String key, EffectiveAttributes attributes,
            ClusterOptions options) {
        return attributes.operation(primitive, key)
                .flatMap(o -> Optional.ofNullable(attributes.attributes(primitive, o).get("on-fail")))
                .flatMap(FailureResponse::parse).orElseGet(() -> byDefault(key, options));
    }

    private static FailureResponse byDefault(String key, ClusterOptions options) {
        if (!key.startsWith("stop_")) {
            return RESTART;
        }
        return options.fencing().enabled() ? FENCE : BLOCK;
    }

    private static Optional<FailureResponse> parse(String word) {
        return switch (word.toLowerCase(Locale.ROOT)) {
            case "ignore" -> Optional.of(IGNORE);
            case "block" -> Optional.of(BLOCK);
            case "stop" -> Optional.of(STOP);
            case "restart", "restart-container", "demote" -> Optional.of(RESTART);
            case "standby" -> Optional.of(STANDBY);
            case "fence" -> Optional.of(FENCE);
            default -> Optional.empty();
        };
    }
}
