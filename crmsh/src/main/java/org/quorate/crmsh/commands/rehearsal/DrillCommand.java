package org.quorate.crmsh.commands.rehearsal;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.quorate.codec.Json;
import org.quorate.codec.RehearsalReplies.DrillPlan;
import org.quorate.codec.RehearsalReplies.ServiceFate;
import org.quorate.crmsh.commands.session.Arguments;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.commands.session.ShellOptions;
import org.quorate.display.Seconds;
import org.quorate.model.text.EnumWords;
import org.quorate.model.text.OptionParser;
import org.quorate.model.text.OptionParser.Given;
import org.quorate.state.DrillFault;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeLine;

/**
 * {@code crm drill}: has the cluster rehearse a failure, and measures what a client sees. The daemons undo
 * the drill, so this only watches.
 */
public record DrillCommand(Session session) {

    public static final String USAGE = "service <rsc>|daemon <node>|silence <node>|fence <node> [--check "
            + "<url>|<command>] [--yes]";

    private static final Duration FIRST_ANSWERS = Duration.ofSeconds(10);
    private static final int ENOUGH_ANSWERS = 10;
    /** How long the cluster may take to notice, besides the forecast. */
    private static final Duration NOTICE = Duration.ofSeconds(20);
    private static final Duration RECOVERY = Duration.ofMinutes(5);
    private static final Duration LOOK = Duration.ofMillis(250);
    private static final Duration ANSWER = Duration.ofSeconds(2);

    public void run(Arguments arguments) {
        var options = arguments.options(new OptionParser().value("check").flag("yes", "-y"));
        if (options.words().size() != 2) {
            throw Refusal.usage("usage: crm drill " + USAGE);
        }
        var kind = options.words().getFirst();
        var fault = EnumWords.parse(DrillFault.class, kind).orElseThrow(
                () -> Refusal.usage("there is no drill '" + kind + "'; usage: crm drill " + USAGE));
        var request = Json.object().put("mishap", EnumWords.word(fault)).put("target",
                options.words().getLast());
        var reply = session.api().ask("/v1/drill", request);
        var plan = reply.as(DrillPlan.class);
        if (!arguments.wantsJson()) {
            tell(plan);
        }
        if (!options.has("check")) {
            if (arguments.wantsJson()) {
                session.say(reply.value());
            } else {
                session.say("Nothing was done. To do it, say how a client asks the service: --check "
                        + "http://ADDRESS/, tcp://ADDRESS:PORT, or a command");
            }
            return;
        }
        try (var check = ClientCheck.start(options.text("check").orElseThrow())) {
            if (!await(() -> check.answersSince(Long.MIN_VALUE) >= ENOUGH_ANSWERS, FIRST_ANSWERS)) {
                throw Refusal.because("the check gets no answer even now; nothing was done");
            }
            confirm(options);
            var before = session.clusterStatus();
            long begun = System.nanoTime();
            begin(request, plan);
            var trouble = watch(before, plan, fault, check);
            boolean wasLate = !graced(plan).isEmpty()
                    && session.status(ANSWER).filter(now -> wasLate(plan, before, now)).isPresent();
            if (wasLate && !arguments.wantsJson()) {
                session.say("The daemon was not back in time. A longer grace would give it more.");
            }
            report(new DrillReport(longest(plan, wasLate ? ServiceFate::lateOutage : ServiceFate::outage),
                    check.answers(begun),
                    System.nanoTime()),
                    arguments, trouble);
        }
    }

    /** Agents write attributes while the operator reads. That matters only if it changes the plan. */
    private void begin(Json.Fields request, DrillPlan confirmed) {
        var plan = session.api().ask("/v1/drill", request).as(DrillPlan.class);
        if (!consequences(plan).equals(consequences(confirmed))) {
            throw Refusal.because("the cluster has changed, and so has the plan; nothing was done");
        }
        session.api().post("/v1/drill", request.put("index", plan.index()));
    }

    private static List<Object> consequences(DrillPlan plan) {
        return List.of(plan.node(), plan.resource(), plan.isFenced(),
                plan.services().stream()
                        .map(fate -> List.of(fate.service(), fate.nodes(),
                                fate.comeback().after().isPresent(), fate.lateOutage().isPresent()))
                        .toList());
    }

    private void tell(DrillPlan plan) {
        session.say("Drill: " + plan.does() + ".");
        if (plan.isFenced()) {
            session.say("  " + plan.node()
                    + " is really reset or turned off, and returns only if it starts Quorate at boot.");
        }
        var hit = plan.services().stream().filter(fate -> fate.comeback().after().isPresent()).toList();
        hit.forEach(fate -> session.say("  " + fate.service() + " would serve on "
                + String.join(", ", fate.nodes())
                + "; clients would get no answer for "
                + Estimate.of(fate.outage().orElseThrow(), fate.comeback()).text()
                + (fate.comeback().isFencingUnknown() ? " and the fencing" : "")));
        var graced = graced(plan);
        graced.forEach(fate -> session.say("  " + fate.service()
                + " serves on if the daemon is back within its grace. Otherwise it moves, "
                + plan.node()
                + " may be fenced or reset, and clients get no answer for about "
                + Seconds.text(fate.lateOutage().orElseThrow())));
        if (hit.isEmpty() && graced.isEmpty()) {
            session.say("  No service would be interrupted.");
        }
    }

    private static List<ServiceFate> graced(DrillPlan plan) {
        return plan.services().stream().filter(fate -> fate.lateOutage().isPresent()).toList();
    }

    /** Whether a service has moved that would have stayed if its daemon had been back in time. */
    private static boolean wasLate(DrillPlan plan, ClusterStatus before, ClusterStatus now) {
        return graced(plan).stream().map(ServiceFate::service)
                .anyMatch(service -> !places(before, service).containsAll(places(now, service)));
    }

    private static List<String> places(ClusterStatus status, String resource) {
        return status.resources().stream().flatMap(line -> line.container().equals(resource)
                ? places(status, line.id()).stream()
                : line.running().stream().filter(_ -> line.id().equals(resource))
                        .map(place -> resource + " " + place.role() + " " + place.node()))
                .toList();
    }

    /** A script must say yes itself. */
    private void confirm(Given options) {
        boolean isAsked = session.screen().traits().hasKeyboard()
                || session.options().has(ShellOptions.Flag.FORCE);
        if (!options.has("yes") && !(isAsked && session.confirms("Do this to the live cluster?"))) {
            throw Refusal.because("nothing was done" + (isAsked
                    ? ""
                    : "; without a keyboard, confirm with --yes"));
        }
    }

    private static Estimate longest(DrillPlan plan, Function<ServiceFate, Optional<Duration>> time) {
        return plan.services().stream()
                .flatMap(fate -> time.apply(fate).map(usual -> Estimate.of(usual, fate.comeback())).stream())
                .reduce(Estimate.NONE, Estimate::longer);
    }

    /** Waits until the drill is over. Returns what went wrong; empty if nothing did. */
    private String watch(ClusterStatus before, DrillPlan plan, DrillFault fault, ClientCheck check) {
        var node = plan.node();
        Predicate<ClusterStatus> hasNoticed = now -> fault == DrillFault.SERVICE
                ? now.transition().id() != before.transition().id()
                : now.node(node).filter(NodeLine::isUp).flatMap(NodeLine::life)
                        .map(NodeLine.Life::incarnation)
                        .filter(number -> number == before.node(node).flatMap(NodeLine::life).orElseThrow()
                                .incarnation())
                        .isEmpty();
        if (!await(() -> session.status(ANSWER).filter(hasNoticed).isPresent(),
                NOTICE.plus(longest(plan, fate -> fate.comeback().after()).most()))) {
            return "the cluster has noticed nothing" + (fault == DrillFault.SERVICE
                    ? "; the resource may have no process"
                    : "; see crm status");
        }
        if (!await(() -> session.status(ANSWER).filter(now -> now.transition().isSettled()
                && (plan.isFenced() || wasLate(plan, before, now)
                        || now.node(node).filter(NodeLine::isUp).isPresent()))
                .isPresent(), RECOVERY)) {
            return "the cluster has not recovered within " + RECOVERY.toMinutes()
                    + " minutes; see crm status";
        }
        long settled = System.nanoTime();
        return await(() -> check.answersSince(settled) >= ENOUGH_ANSWERS, NOTICE)
                ? ""
                : "the cluster has settled, but the check gets no answer; see crm status";
    }

    private static boolean await(BooleanSupplier condition, Duration limit) {
        long deadline = System.nanoTime() + limit.toNanos();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                return false;
            }
            try {
                Thread.sleep(LOOK);
            } catch (InterruptedException e) {
                throw Refusal.because("stopped watching; a drill that has begun ends by itself");
            }
        }
        return true;
    }

    private void report(DrillReport report, Arguments arguments, String trouble) {
        if (arguments.wantsJson()) {
            session.say(report.json().put("recovered", trouble.isEmpty()).done());
        } else {
            report.lines(session.screen().traits().isUnicode() ? "\u2588" : "#").forEach(session::say);
            session.say("\nWhat happened: crm history incident");
        }
        if (!trouble.isEmpty()) {
            throw Refusal.because(trouble);
        }
    }
}
