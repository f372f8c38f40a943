package org.quorate.rules;

import java.util.List;
import java.util.Map;
import org.quorate.model.Configuration;
import org.quorate.model.MetaAttributes;
import org.quorate.model.NvSet;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.Score;

/**
 * The checks with {@code observer=true}. A node that misses its peer asks them whether it is itself the one
 * that is cut off (docs/design/pair.md).
 */
public final class Observers {

    public static final String META = "observer";

    private Observers() {}

    public static List<Primitive> of(Configuration configuration) {
        return configuration.primitives().stream().filter(primitive -> MetaAttributes
                .unconditional(configuration, primitive.id(), META).filter(BooleanWords::isTrue).isPresent())
                .toList();
    }

    /** Whether there is none, or one of them passes on the node that has these attributes. */
    public static boolean answer(Configuration configuration, Map<String, String> attributes) {
        var all = of(configuration);
        return all.isEmpty() || all.stream().anyMatch(observer -> answers(observer, attributes));
    }

    /** Whether each has had its first result on that node. */
    public static boolean areAsked(Configuration configuration, Map<String, String> attributes) {
        return of(configuration).stream().allMatch(observer -> attributes.containsKey(attribute(observer)));
    }

    public static boolean answers(Primitive observer, Map<String, String> attributes) {
        return Score.parse(attributes.getOrDefault(attribute(observer), "0"))
                .filter(score -> score.value() > 0)
                .isPresent();
    }

    private static String attribute(Primitive observer) {
        return NvSet.unconditional(observer.params(), "name").orElse(observer.id().value());
    }
}
