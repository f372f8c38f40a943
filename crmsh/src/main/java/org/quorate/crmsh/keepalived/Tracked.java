package org.quorate.crmsh.keepalived;

import java.util.ArrayList;
import java.util.List;
import org.quorate.crmsh.imported.Word;

/**
 * An object that a virtual router tracks.
 *
 * @param weight 0 means that the router gives up its addresses while the object fails
 * @param sense whether the result is reversed
 */
record Tracked(Kind kind, Word name, int weight, Sense sense) {

    /** Whether the result is reversed. */
    enum Sense {
        PLAIN, REVERSE
    }

    /** The kinds of tracked object, each with the keywords that list and define it. */
    enum Kind {

        INTERFACE("track_interface", ""), SCRIPT("track_script", "vrrp_script"), PROCESS("track_process",
                "vrrp_track_process"), FILE("track_file",
                        "vrrp_track_file"), BFD("track_bfd", "bfd_instance");

        private final String list;
        private final String definition;

        Kind(String list, String definition) {
            this.list = list;
            this.definition = definition;
        }

        String definition() {
            return definition;
        }
    }

    /** Whether its failure changes nothing, so that a script which keepalived cannot find must fail. */
    boolean isAsIgnoredWhileFailing() {
        return weight > 0 != (sense == Sense.REVERSE);
    }

    /** What it adds to the priority at most, or takes from it. A reversed one counts with the other sign. */
    int change() {
        return sense == Sense.REVERSE ? -weight : weight;
    }

    Tracked times(int factor) {
        return new Tracked(kind, name, weight * factor, sense);
    }

    /** The objects that an instance or sync group tracks. An undefined name is an error. */
    static List<Tracked> in(Statement block, NodeConf machine, ImportProblems findings) {
        var tracked = new ArrayList<Tracked>();
        for (var kind : Kind.values()) {
            for (var line : block.entries(kind.list).toList()) {
                var definition = machine.named(kind.definition, line.keyword().text());
                if (kind != Kind.INTERFACE && definition.isEmpty()) {
                    findings.refuse(line.keyword(), "there is no " + kind.definition + " '" + line.keyword()
                            + "' on " + machine.node());
                    continue;
                }
                var usual = definition.flatMap(found -> found.last("weight"));
                int weight = usual
                        .map(found -> findings.whole(definition.orElseThrow(), "weight", 0, -254, 254))
                        .orElse(kind == Kind.FILE ? 1 : 0);
                var sense = usual.filter(found -> found.arguments().size() > 1).isPresent()
                        ? Sense.REVERSE
                        : Sense.PLAIN;
                tracked.add(of(kind, line, new Tracked(kind, line.keyword(), weight, sense), findings));
            }
        }
        return tracked;
    }

    /** Applies the weight given after the name in the list. */
    private static Tracked of(Kind kind, Statement line, Tracked usual, ImportProblems findings) {
        int at = line.arguments().stream().map(Word::text).toList().indexOf("weight");
        if (at < 0) {
            return usual;
        }
        var given = new Statement(line.keyword(), line.arguments(), List.of(
                new Statement(line.arguments().get(at),
                        line.arguments().subList(at + 1, line.arguments().size()), List.of())));
        var sense = line.arguments().stream().map(Word::text).anyMatch("reverse"::equals)
                ? Sense.REVERSE
                : Sense.PLAIN;
        return new Tracked(kind, line.keyword(), findings.whole(given, "weight", usual.weight(), -254, 254),
                sense);
    }
}
