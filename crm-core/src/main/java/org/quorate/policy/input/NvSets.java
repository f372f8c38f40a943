package org.quorate.policy.input;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.cib.Cib;
import org.quorate.cib.Element;
import org.quorate.model.NvSet;
import org.quorate.model.OptionKind;
import org.quorate.model.Score;
import org.quorate.rules.AttributeSets;
import org.quorate.rules.ClusterZone;
import org.quorate.rules.Facts;

/**
 * Reads sets of name-value pairs for {@link AttributeSets}. Among equal scores Pacemaker takes the last set,
 * and Quorate the first. Within a set, the first value wins.
 */
public final class NvSets {

    private final References references;
    private final RuleUnpacker rules;
    private final ZonedDateTime now;
    private final boolean isOfQuorate;

    public NvSets(Cib cib, Instant now) {
        references = new References(cib);
        rules = new RuleUnpacker(references);
        this.now = ClusterZone.at(cib.section("crm_config").children().stream()
                .filter(set -> set.children("rule").isEmpty()).flatMap(set -> set.children("nvpair").stream())
                .filter(pair -> pair.attribute("name", "").equals(OptionKind.Zone.OPTION)).findFirst()
                .flatMap(pair -> pair.attribute("value")), now);
        isOfQuorate = cib.isOfQuorate();
    }

    /** The time of the decision, in the cluster's zone. */
    ZonedDateTime now() {
        return now;
    }

    /** The values that an owner's sets of that kind (such as {@code meta_attributes}) give. */
    public SortedMap<String, String> values(Element owner, String kind, Facts facts) {
        var result = new TreeMap<String, String>();
        fill(result, owner, kind, facts);
        return result;
    }

    /** Adds the values whose names are not yet in the map. */
    public void fill(SortedMap<String, String> values, Element owner, String kind, Facts facts) {
        var sets = references.children(owner, kind);
        if (!sets.isEmpty()) {
            AttributeSets.fill(values,
                    (isOfQuorate ? sets : sets.reversed()).stream().map(this::read).toList(),
                    facts, now);
        }
    }

    private NvSet read(Element set) {
        var pairs = new TreeMap<String, String>();
        add(pairs, set);
        var score = !isOfQuorate && set.id().equals("cib-bootstrap-options")
                ? Score.INFINITY
                : set.attribute("score").flatMap(Score::parseLeading).orElse(Score.ZERO);
        return new NvSet("", score, set.children("rule").stream().map(rules::rule).toList(), pairs);
    }

    private void add(SortedMap<String, String> values, Element set) {
        for (var child : set.children()) {
            if (child.is("nvpair")) {
                var pair = references.follow(child);
                var name = child.attribute("name").orElseGet(() -> pair.attribute("name", ""));
                pair.attribute("value").filter(_ -> !name.isEmpty())
                        .ifPresent(value -> values.putIfAbsent(name, value));
            } else if (child.is("attributes")) {
                add(values, child);
            }
        }
    }
}
