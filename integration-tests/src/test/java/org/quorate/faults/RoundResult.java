package org.quorate.faults;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;

/** What the judges say of a round, and its story. */
final class RoundResult {

    /** One event of the story. */
    record Line(long at, String text) {}

    /** With 200 resources, one fault gives many objections. */
    private static final int SHOWN = 6;
    /** Resources that begin or end on a node within this time share a line. */
    private static final long TOGETHER = Micros.SECOND;

    private final RoundRecord seen;
    private final OneOwnerJudge first;
    private final List<Line> told;
    private final List<String> twoOwners;
    private final List<String> harm;
    private final List<String> unhealed;
    private final List<String> untruths;
    private final OptionalLong alarm;
    private final OptionalLong margin;
    private final long healing;

    /** @param took the microseconds from the end of the faults until the third judge stopped looking */
    record Healing(long took, List<String> objections) {}

    RoundResult(RoundRecord seen, String logBefore, List<Line> told, Healing healing,
            Optional<Testimony> testimony) {
        this.seen = seen;
        this.told = List.copyOf(told);
        this.unhealed = List.copyOf(healing.objections());
        this.healing = healing.took();
        var fourth = testimony.map(said -> new TruthJudge(seen, said));
        untruths = fourth.map(TruthJudge::objections).orElse(List.of());
        alarm = fourth.map(TruthJudge::firstAlarm).orElse(OptionalLong.empty());
        first = new OneOwnerJudge(seen, logBefore);
        twoOwners = first.objections();
        margin = first.leastMargin();
        harm = new NoHarmJudge(seen).objections();
    }

    List<String> twoOwners() {
        return twoOwners;
    }

    List<String> harm() {
        return harm;
    }

    List<String> unhealed() {
        return unhealed;
    }

    List<String> untruths() {
        return untruths;
    }

    OptionalLong margin() {
        return margin;
    }

    List<Long> marginsWithAtLeast(int resources) {
        return first.marginsWithAtLeast(resources);
    }

    RoundRecord seen() {
        return seen;
    }

    boolean hasPassed() {
        return twoOwners.isEmpty() && harm.isEmpty() && unhealed.isEmpty() && untruths.isEmpty();
    }

    Path folder() {
        return Path.of("target/storm", seen.round().shapeName() + "_" + seen.round().seed()
                + seen.round().lie().map(lie -> "_" + lie).orElse("")).toAbsolutePath();
    }

    /** One line for a round that has passed, and else its story. */
    String summary() {
        return hasPassed()
                ? "ok " + seen.round() + "; healed in " + Micros.asSeconds(healing)
                        + (margin.isPresent() ? "; margin " + Micros.asSeconds(margin.getAsLong()) : "")
                        + (alarm.isPresent() ? "; alarm after " + Micros.asSeconds(alarm.getAsLong()) : "")
                : story();
    }

    String story() {
        var text = new StringBuilder("FAILED " + seen.round() + "\n");
        events().stream().sorted(Comparator.comparingLong(Line::at))
                .forEach(line -> text.append(String.format("%12s  %s%n", seen.when(line.at), line.text)));
        return text + verdict("One owner", twoOwners) + verdict("No harm", harm)
                + verdict("It heals", unhealed) + verdict("Truth", untruths)
                + "Traces and logs: " + folder() + " (0 s is " + seen.storm().from()
                + " in the traces)\nRepeat: "
                + seen.round().command() + "\n";
    }

    private static String verdict(String judge, List<String> objections) {
        var text = new StringBuilder();
        objections.stream().limit(SHOWN).forEach(each -> text.append(judge + ": " + each + "\n"));
        return text + (objections.size() > SHOWN
                ? judge + ": and " + (objections.size() - SHOWN) + " more\n"
                : "");
    }

    private List<Line> events() {
        var lines = new ArrayList<>(told);
        seen.blows().forEach(struck -> lines.add(new Line(struck.possibly().from(),
                "FAULT " + struck.blow() + ", until " + seen.when(struck.possibly().until()))));
        seen.shots().forEach(shot -> lines.add(new Line(shot.at(), shot.node() + " is " + shot.how())));
        for (var run : seen.daemons()) {
            if (run.started() > seen.storm().from()) {
                lines.add(new Line(run.started(), run.node() + ": the daemon starts"));
            }
            if (run.ended() != RoundRecord.NEVER) {
                lines.add(
                        new Line(run.ended(), run.node() + ": the daemon ends with status " + run.status()));
            }
        }
        seen.detections().raises().stream().map(Detections.Raise::to).distinct()
                .forEach(value -> lines.add(new Line(seen.detections().since(value),
                        "failure-detection rises to " + Micros.asSeconds(value))));
        lines.addAll(resourceEvents());
        return lines;
    }

    private List<Line> resourceEvents() {
        var changes = new TreeMap<String, List<Line>>();
        for (var run : Running.of(seen.signs())) {
            changes.computeIfAbsent(run.node() + ": start of ", _ -> new ArrayList<>())
                    .add(new Line(run.from(), run.resource()));
            if (run.until() < seen.storm().until() - NoHarmJudge.GONE) {
                changes.computeIfAbsent(run.node() + ": last sign of ", _ -> new ArrayList<>())
                        .add(new Line(run.until(), run.resource()));
            }
        }
        var lines = new ArrayList<Line>();
        changes.forEach((what, resources) -> {
            resources.sort(Comparator.comparingLong(Line::at));
            for (int i = 0; i < resources.size();) {
                long first = resources.get(i).at;
                var names = resources.stream().skip(i).takeWhile(line -> line.at < first + TOGETHER)
                        .map(Line::text).toList();
                lines.add(new Line(first, what + String.join(", ", names.stream().limit(8).toList())
                        + (names.size() > 8 ? " and " + (names.size() - 8) + " more" : "")));
                i += names.size();
            }
        });
        return lines;
    }
}
