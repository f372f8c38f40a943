package org.quorate.language;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.quorate.cib.Spellings;
import org.quorate.model.OpaqueElement;
import org.quorate.model.Layout;
import org.quorate.model.NvSet;

/** Prints the sets of name-value pairs that {@link SetParser} reads. */
final class SetPrinter {

    private SetPrinter() {}

    /** Prints a set, with a space before each part. */
    static String print(NvSet set, Predicate<String> showsId) {
        if (set.reference().isPresent()) {
            return " $id-ref=" + Words.value(set.reference().get());
        }
        var text = new StringBuilder();
        if (!set.id().isEmpty() && showsId.test(set.id())) {
            text.append(" $id=").append(Words.value(set.id()));
        }
        Spellings.score(set).ifPresent(score -> text.append(' ').append(Scores.print(score)));
        items(set, showsId).forEach(item -> text.append(' ').append(item));
        return text.toString();
    }

    /** The rules, then the pairs in the written order. */
    static List<String> items(NvSet set, Predicate<String> showsId) {
        var pairs = new ArrayList<Map.Entry<String, String>>();
        set.values().forEach((name, value) -> {
            var id = set.pairIds().get(name);
            var prefix = id == null || !showsId.test(id) ? "" : "$" + id + ":";
            pairs.add(Map.entry(name, prefix + name + "=" + Words.value(value)));
        });
        set.extras().elements()
                .forEach(kept -> pairs.add(Map.entry(NvSet.nameOf(kept.attributes()), withoutValue(kept))));
        var items = new ArrayList<String>();
        set.rules().forEach(rule -> items.add(RulePrinter.print(rule, showsId)));
        set.extras().layout().arranged(Layout.VALUES, pairs, Map.Entry::getKey)
                .forEach(pair -> items.add(pair.getValue()));
        return items;
    }

    /** Prints a pair without a value: a reference to another pair, or a bare name. */
    private static String withoutValue(OpaqueElement pair) {
        var name = pair.attribute("name");
        return pair.attribute("id-ref").map(id -> "@" + id + name.map(own -> ":" + own).orElse(""))
                .orElse(name.orElse(""));
    }

    /** Prints each pair as {@code name=value}, with a leading space. */
    static String pairs(Map<String, String> values) {
        var text = new StringBuilder();
        values.forEach((name, value) -> text.append(' ').append(name).append('=').append(Words.value(value)));
        return text.toString();
    }

}
