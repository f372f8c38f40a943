package org.quorate.faults;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.faults.RoundRecord.Heartbeat;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Struck;
import org.quorate.faults.Testimony.Said;

/**
 * The fourth judge: monitoring, forecast and history say what has happened. docs/design/faults.md has its
 * rules.
 */
final class TruthJudge {

    /** A power loss of this length has had all its consequences, also in the second node of a pair. */
    static final Duration FOR_GOOD = Duration.ofSeconds(30);
    private static final long USUAL_ALARM = 10 * Micros.SECOND;

    private final RoundRecord seen;
    private final Testimony told;
    private final Map<String, List<Running>> runs;
    private final List<Said> verdicts;
    /** A cluster that has raised its failure-detection notices a loss that much later. */
    private final long alarm;

    TruthJudge(RoundRecord seen, Testimony told) {
        this.seen = seen;
        this.told = told;
        alarm = USUAL_ALARM + seen.detections().last() - seen.detections().first();
        runs = Running.of(seen.signs(), Duration.of(NoHarmJudge.GONE, ChronoUnit.MICROS)).stream()
                .collect(Collectors.groupingBy(Running::resource));
        verdicts = told.verdicts().stream().filter(said -> seen.storm().has(said.time().from())).toList();
    }

    List<String> objections() {
        var found = new ArrayList<String>();
        for (var said : verdicts) {
            (said.code() == 0 ? trouble(said) : calm(said))
                    .ifPresent(truth -> found.add(said.node() + " said '"
                            + said.text() + "' at " + seen.when(said.time().from()) + ", but " + truth));
        }
        told.unreturned().forEach(one -> found.add("30 s after the cleanup, " + one));
        onlyFault().ifPresent(fault -> {
            missedAlarm(fault).ifPresent(found::add);
            found.addAll(wrongForecasts(fault));
            found.addAll(wrongIncidents(fault));
        });
        return found;
    }

    private Optional<Struck> onlyFault() {
        return seen.blows().stream().findFirst()
                .filter(_ -> seen.blows().size() == 1 && seen.round().chore().kind() == Chore.Kind.NOTHING);
    }

    private Stream<Running> runsIn(String resource, Period period) {
        return runs.getOrDefault(resource, List.of()).stream()
                .filter(run -> run.from() <= period.until() && period.from() <= run.until());
    }

    /** What has been wrong for 10 s before the question, and until the answer. */
    private Optional<String> trouble(Said said) {
        var lately = new Period(said.time().from() - alarm, said.time().until());
        for (var service : seen.round().services()) {
            var name = service.name();
            var untilFirstSign = new Period(lately.from(), lately.until() + firstSignWithin(service));
            if (runsIn(name, untilFirstSign).findAny().isEmpty()
                    && !seen.wasAsked(Chore.Kind.DELETE, name, lately.until())) {
                return Optional.of(name + " was down");
            }
            if (runsIn(name, lately)
                    .filter(run -> run.from() <= lately.from() && lately.until() <= run.until())
                    .count() > 1) {
                return Optional.of(name + " ran twice");
            }
        }
        return Optional.of("it could not commit")
                .filter(_ -> said.node().equals("n2") && haveAllFailed(lately));
    }

    /** A canary's agent reports the start as soon as the process exists. Its first sign comes later. */
    private static long firstSignWithin(StormService service) {
        return switch (service.kind()) {
            case ADDRESS, OF_GALERA, AT_LEAST_ONE -> 0;
            case PAUSED, STOPPED, DATA, FOUND ->
                NoHarmJudge.GONE + (service.manner() == StormService.Manner.LATE_LOGIN ? Micros.SECOND : 0);
        };
    }

    private boolean haveAllFailed(Period period) {
        var from = told.commits().stream().mapToLong(one -> one.time().from())
                .filter(at -> at <= period.from()).max();
        var until = told.commits().stream().mapToLong(one -> one.time().from())
                .filter(at -> at >= period.until()).min();
        return from.isPresent() && until.isPresent() && told.commits().stream().noneMatch(
                one -> one.hasSucceeded()
                        && new Period(from.getAsLong(), until.getAsLong()).has(one.time().from()));
    }

    /** Why an alarm is false. */
    private Optional<String> calm(Said said) {
        if (!seen.blows().isEmpty()) {
            return Optional.empty();
        }
        return seen.round().hasRestart()
                ? Optional.of("the restart was planned").filter(_ -> said.code() > 1)
                : Optional.of("nothing had happened")
                        .filter(_ -> seen.round().chore().kind() == Chore.Kind.NOTHING && isNewAlarm(said));
    }

    private boolean isNewAlarm(Said said) {
        var before = told.before().getOrDefault(said.node(), said);
        return said.code() > before.code()
                || (said.code() > 0 && said.isOfNagios() && !said.text().equals(before.text()));
    }

    /** The time from a single fault to the first poll that got an alarm. */
    OptionalLong firstAlarm() {
        return onlyFault().stream().mapToLong(fault -> fault.possibly().from())
                .flatMap(from -> verdicts.stream().filter(this::isNewAlarm)
                        .mapToLong(said -> said.time().until() - from).filter(after -> after > 0))
                .min();
    }

    private Optional<String> missedAlarm(Struck fault) {
        boolean stopsSomething = switch (fault.blow().kind()) {
            case LOSS, FLAPPING, CLOCK_STEP, GUARDIAN_STALLED, GUARDIAN_KILLED -> false;
            // The daemon may be back before the next poll, and a log needs no new block for some time.
            case DAEMON_KILLED, BOTH_KILLED, DISK_FULL -> false;
            // These stop no service, and need not take a node out of touch.
            case COPIED, NO_PROCESSES, NO_DESCRIPTORS, RUN_FULL -> false;
            default -> true;
        };
        var late = new Period(fault.certainly().from() + alarm, fault.certainly().until());
        var firstLate = verdicts.stream().filter(said -> said.isOfNagios() && late.has(said.time().from())
                && late.has(said.time().until()))
                .collect(Collectors.toMap(Said::node, said -> said, (a, _) -> a));
        boolean wasTold = Stream.concat(firstLate.values().stream(),
                verdicts.stream().filter(said -> said.time().from() < late.from()))
                .anyMatch(this::isNewAlarm);
        return Optional.of("no node had an alarm 10 s after the fault")
                .filter(_ -> stopsSomething && !firstLate.isEmpty() && !wasTold);
    }

    private List<String> wrongForecasts(Struck fault) {
        var end = new Period(fault.certainly().until() - NoHarmJudge.GONE, fault.certainly().until());
        return told.forecast().entrySet().stream()
                .filter(_ -> fault.certainly().length() >= Micros.of(FOR_GOOD))
                .filter(one -> one.getValue() != runsIn(one.getKey(), end).findAny().isPresent())
                .map(one -> "survive was wrong that " + one.getKey()
                        + (one.getValue() ? " returns" : " stays down"))
                .toList();
    }

    private List<String> wrongIncidents(Struck fault) {
        var blow = fault.blow();
        // A cut between two nodes has no side, and a restored node has a past that never was. A copy and
        // its original take the address from each other again and again.
        boolean hasVictim = blow.kind().endsDaemon() || blow.kind().hitsDaemon()
                || (!seen.round().shape().isPair()
                        && blow.kind() != Blow.Kind.BLACKOUT && blow.kind() != Blow.Kind.LINK_CUT);
        if (!hasVictim || blow.kind() == Blow.Kind.RESTORED || blow.kind() == Blow.Kind.COPIED) {
            return List.of();
        }
        var found = new ArrayList<>(told.losses().stream().filter(loss -> !loss.node().equals(blow.node()))
                .map(loss -> "an incident blames " + loss.node()).toList());
        if (told.losses().size() > 1 && blow.kind() != Blow.Kind.LOSS) {
            found.add("one fault has " + told.losses().size() + " incidents");
        }
        seen.round().services().stream().filter(service -> !service.ip().isEmpty())
                .flatMap(address -> wrongOutage(address, fault).stream()).forEach(found::add);
        return List.copyOf(found);
    }

    /**
     * For an address that was gone once, and came back on another node. A new client reaches it at once, and
     * one that knew the former owner only after its announcement.
     */
    private Optional<String> wrongOutage(StormService service, Struck fault) {
        var address = service.name();
        var both = runsIn(address, seen.storm()).sorted(Comparator.comparingLong(Running::from)).toList();
        if (both.size() != 2 || both.getFirst().node().equals(both.getLast().node())) {
            return Optional.empty();
        }
        long real = both.getLast().from() - both.getFirst().until();
        long announced = seen.wire().stream()
                .filter(one -> one.kind() == Heartbeat.ANNOUNCEMENT && one.sender().equals(service.ip()))
                .mapToLong(one -> one.at() - both.getFirst().until()).filter(after -> after > 0).min()
                .orElse(real);
        long tolerance = seen.detections().at(both.getLast().from());
        // A pair's address outlives a stalled daemon until the fencing, and no other node can know that.
        long unheard = seen.round().shape().isPair() && fault.blow().kind() == Blow.Kind.DAEMON_STALLED
                ? Math.max(0, both.getFirst().until() - fault.certainly().from())
                : 0;
        long said = told.losses().stream().mapToLong(loss -> loss.outages().getOrDefault(address, 0L)).sum();
        return Optional.of(address + " was gone for " + Micros.asSeconds(real) + ", but the history says "
                + Micros.asSeconds(said))
                .filter(_ -> real > 0 && (said < real - tolerance
                        || said > Math.max(real, announced) + unheard + tolerance));
    }
}
