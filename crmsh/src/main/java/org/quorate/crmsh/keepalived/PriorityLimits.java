package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.quorate.model.Expression;
import org.quorate.model.Expression.Compare;
import org.quorate.model.Expression.Comparison;
import org.quorate.model.Expression.ValueType;
import org.quorate.model.ResourceId;
import org.quorate.model.Rule;
import org.quorate.model.Score;

/**
 * Keepalived keeps the sum of a priority and its weights between 1 and 254. Two nodes beyond the same limit
 * are therefore equal, while their scores would differ.
 */
final class PriorityLimits {

    /** Each further weight doubles the rules. */
    private static final int MOST_WEIGHTS = 6;

    private PriorityLimits() {}

    /**
     * The rules that take the excess off a node's score, one for each result of its checks that has any.
     *
     * @param scale by which the scores are multiplied
     */
    static List<Rule> of(Contender own, List<Contender> all, Function<Tracked, ResourceId> check, int scale) {
        var weighted = own.tracked().stream()
                .filter(one -> one.weight() != 0 && one.kind() != Tracked.Kind.FILE).toList();
        var rules = new ArrayList<Rule>();
        for (int counting = 0; weighted.size() <= MOST_WEIGHTS
                && counting < (1 << weighted.size()); counting++) {
            int sum = own.priority();
            var tests = new ArrayList<>(List.of(PerNode.is(own.node())));
            for (int i = 0; i < weighted.size(); i++) {
                boolean counts = ((counting >> i) & 1) == 1;
                sum += counts ? weighted.get(i).change() : 0;
                tests.add(test(weighted.get(i), check.apply(weighted.get(i)), counts));
            }
            int limited = own.limited(sum);
            if (limited != sum && all.stream()
                    .anyMatch(other -> !other.equals(own) && other.possible().contains(limited))) {
                rules.add(new Rule("", new Score((limited - sum) * scale), "", PerNode.all(tests)));
            }
        }
        return rules;
    }

    /** A penalty counts where the bonus that replaces it does not. */
    private static Expression test(Tracked tracked, ResourceId check, boolean counts) {
        return new Compare(check.value(), counts == (tracked.change() > 0) ? Comparison.EQ : Comparison.NE,
                ValueType.DEFAULT, tracked.sense() == Tracked.Sense.REVERSE ? "0" : "1");
    }
}
