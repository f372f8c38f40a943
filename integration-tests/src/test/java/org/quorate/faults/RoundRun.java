package org.quorate.faults;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.RoundRecord.Struck;
import org.quorate.faults.RoundResult.Line;
import org.quorate.machines.DatabaseRig;

/** Plays one round, and hands what was seen to the judges. */
final class RoundRun {

    private static final Duration CALL = Duration.ofSeconds(5);
    /** The length of a round without a fault. */
    private static final Duration CALM = Duration.ofSeconds(12);
    private static final Pattern SETTLED = Pattern.compile("\"settled\": ?true");
    private static final Pattern ABSENT = Pattern.compile("\"presence\": ?\"(?!member)");

    private final StormRound round;
    private final StormCluster cluster;
    private final StormOperator operator;
    /** Virtual machines and scripted rounds have no processor to spare for the monitors. */
    private final Optional<Hearing> hearing;
    private final List<Line> lines = new CopyOnWriteArrayList<>();
    private final List<Struck> blows = new CopyOnWriteArrayList<>();
    private volatile Period chore = new Period(RoundRecord.NEVER, RoundRecord.NEVER);
    /** What the operator has stopped before this moment is none of the judges' business. */
    private long judgedFrom;
    private final long created = Micros.now();

    private RoundRun(StormRound round, StormCluster cluster) {
        this.round = round;
        this.cluster = cluster;
        operator = new StormOperator(cluster, round, this::tell);
        hearing = cluster instanceof CanaryCluster canaries && round.seed() != StormRound.SCRIPTED
                && !round.machine().hasServer()
                        ? Optional.of(new Hearing(canaries, round))
                        : Optional.empty();
    }

    /** Plays a round on the product as it is. */
    static RoundResult play(StormRound round) throws IOException, InterruptedException {
        return play(round, _ -> {}, "", HealingJudge.limit(round));
    }

    /**
     * Plays a round. A failed one leaves its traces and logs in {@link RoundResult#folder}.
     *
     * @param plant changes the product on each node before it boots
     * @param planted more lines of configuration, of which the judges know nothing
     * @param healing how long the third judge waits
     */
    static RoundResult play(StormRound round, ClusterUnderTest.Preparation plant, String planted,
            Duration healing) throws IOException, InterruptedException {
        try (var cluster = new CanaryCluster(round, plant)) {
            cluster.switchOn();
            var run = new RoundRun(round, cluster);
            return run.play(run.configure(cluster.configuration(planted)), healing);
        }
    }

    /** Plays the first round of a database's machines, or the one after a round that has passed. */
    static RoundResult play(StormRound round, DrbdCluster cluster, DatabaseRig database)
            throws IOException, InterruptedException {
        var run = new RoundRun(round, cluster);
        var unready = database.writer().good() > 0
                ? List.<String>of()
                : run.configure(cluster.configuration(database, round.shape()));
        run.judgedFrom = Micros.now() - NoHarmJudge.GONE;
        return run.play(unready, HealingJudge.limit(round));
    }

    /** Plays a round on a recipe that is whole. */
    static RoundResult play(StormRound round, RecipeSite site) throws IOException, InterruptedException {
        var run = new RoundRun(round, site.cluster());
        run.judgedFrom = Micros.now() - NoHarmJudge.GONE;
        return run.play(List.of(), HealingJudge.limit(round));
    }

    /** @param unready what is wrong before any fault */
    private RoundResult play(List<String> unready, Duration healing)
            throws IOException, InterruptedException {
        var unhealed = unready;
        for (var blow : round.blows()) {
            if (blow.kind() == Blow.Kind.RESTORED && unhealed.isEmpty()) {
                unhealed = takeSnapshot(blow);
            }
        }
        if (unhealed.isEmpty() && round.tells(Lie.RESTARTED_BY_HAND)) {
            operator.restartByHand();
            judgedFrom = Micros.now();
            unhealed = await(healing, () -> unhealthy(all()));
        }
        if (unhealed.isEmpty() && hearing.isPresent()) {
            unhealed = hearing.get().begin();
        }
        var logBefore = cluster.logOf("n2");
        long begun = Micros.now();
        long calm = begun;
        if (unhealed.isEmpty()) {
            if (round.isSeries()) {
                series(healing);
            } else {
                storm();
            }
            calm = Micros.now();
            tell("the faults are over");
            unhealed = await(healing, this::recover);
        }
        return judge(begun, Micros.now() - calm, logBefore, unhealed);
    }

    private RoundResult judge(long begun, long healing, String logBefore, List<String> unhealed)
            throws IOException {
        Optional<Testimony> testimony = hearing.isPresent()
                ? Optional.of(hearing.get().end(unhealed.isEmpty() ? hearing.get().awaitReturn() : List.of()))
                : Optional.empty();
        var storm = new Period(begun, Micros.now());
        var seen = new RoundRecord(round, storm, List.copyOf(blows), chore,
                cluster.shots().stream().filter(shot -> shot.at() > created).toList(),
                new RoundRecord.Traces(
                        RoundRecord.DaemonRun.read(cluster.trace("daemons")).stream()
                                .filter(run -> run.ended() > judgedFrom).toList(),
                        cluster.wire(), Sign.read(cluster.trace("signs")).stream()
                                .filter(sign -> sign.at() > judgedFrom).toList()),
                cluster.detections(round));
        tellStalls();
        var result = new RoundResult(seen, logBefore, lines, new RoundResult.Healing(healing, unhealed),
                testimony);
        // A scripted round has checks of its own, which come later.
        if (!result.hasPassed() || round.seed() == StormRound.SCRIPTED) {
            cluster.keep(result.folder());
            Files.writeString(result.folder().resolve("story.txt"), result.story());
        }
        return result;
    }

    /** They help to explain a failed round. The judges do not see them, so they excuse nothing. */
    private void tellStalls() throws IOException {
        for (var stall : cluster.trace("stalls").lines().toList()) {
            var words = stall.split(" ", 3);
            long from = Long.parseLong(words[1]);
            lines.add(new Line(from, "the host's processor " + words[0] + " stands still for "
                    + Micros.asSeconds(Long.parseLong(words[2]) - from)));
        }
    }

    /** Adds any witness and the resources, and waits until they run. Returns what is wrong otherwise. */
    private List<String> configure(String file) throws IOException {
        var limit = HealingJudge.limit(round);
        var wrong = await(limit, this::unsettled);
        if (wrong.isEmpty()) {
            wrong = cluster.addWitness();
        }
        if (wrong.isEmpty() && round.tells(Lie.EARLY_UNIT)) {
            operator.startUnit();
        }
        if (wrong.isEmpty()) {
            var said = cluster.type(cluster.lab().node("n2"), limit,
                    List.of("crm", "-F", "configure", "load", "update", file));
            wrong = said.succeeded() ? await(limit, () -> unhealthy(all())) : List.of(said.text());
        }
        return wrong.stream().map(each -> "before any fault, " + each).toList();
    }

    /**
     * In a pair the snapshot is from a time when its node was the only voter. Such a node needs nobody to
     * start what its peer runs by now.
     */
    private List<String> takeSnapshot(Blow blow) throws IOException {
        var striker = new Striker(cluster, blow);
        if (!round.shape().isPair()) {
            striker.takeSnapshot();
            return List.of();
        }
        var node = cluster.lab().node(blow.node());
        var peer = cluster.lab().node(round.shape().next(blow.node()));
        var limit = HealingJudge.limit(round);
        operator.shutDown(peer);
        var wrong = new ArrayList<>(
                await(limit,
                        () -> commit(node, CALL)
                                ? List.of()
                                : List.of(node.name() + " does not go on alone")));
        cluster.type(node, limit, List.of("crm", "cluster", "wait"));
        striker.takeSnapshot();
        operator.startAgain(peer);
        wrong.addAll(await(limit, this::unsettled));
        operator.drain(node);
        wrong.addAll(await(limit, () -> unhealthy(all())));
        judgedFrom = Micros.now() - NoHarmJudge.GONE;
        return List.copyOf(wrong);
    }

    /** Returns when the faults are over, and the operator's commands have ended. */
    private void storm() throws IOException, InterruptedException {
        var strikers = round.blows().stream().map(blow -> new Striker(cluster, blow)).toList();
        try (var threads = Executors.newCachedThreadPool()) {
            var faults = new ArrayList<Future<?>>();
            for (int i = 0; i < strikers.size(); i++) {
                var striker = strikers.get(i);
                faults.add(threads
                        .submit(after(round.blows().get(i).at(), () -> blows.addAll(striker.strike()))));
            }
            if (strikers.isEmpty()) {
                faults.add(threads.submit(after(CALM, () -> true)));
            }
            var work = threads.submit(after(round.chore().at(), this::doChore));
            // A bad disk and a cut of the log show only when something is written. But a copy that has missed
            // a commit is refused like any old data folder, so it lies only to a quiet cluster.
            while (!round.tells(Lie.COPY) && !faults.stream().allMatch(Future::isDone)) {
                long tried = Micros.now();
                boolean isDone = commit(cluster.lab().node("n2"),
                        Duration.ofSeconds(round.machine().slowness()));
                hearing.ifPresent(notes -> notes.tried(tried, isDone));
                pause();
            }
            for (var fault : faults) {
                fault.get();
            }
            work.get();
        } catch (ExecutionException e) {
            throw new IOException("the storm itself has failed in " + round, e.getCause());
        }
    }

    /** Each fault comes as soon as all resources run again. The series ends early if they do not. */
    private void series(Duration healing) throws IOException {
        for (var blow : round.blows()) {
            blows.addAll(new Striker(cluster, blow).strike());
            // Until then the signs from before the fault count as life.
            Lasting.atLeast(Duration.of(NoHarmJudge.GONE, ChronoUnit.MICROS));
            if (!await(healing, () -> cluster.unhealthy(all())).isEmpty()) {
                return;
            }
        }
    }

    private boolean doChore() throws IOException {
        chore = new Period(Micros.now(), RoundRecord.NEVER);
        tell("the operator begins: " + round.chore());
        if (operator.work()) {
            chore = new Period(chore.from(), Micros.now());
        }
        return true;
    }

    private static Callable<Boolean> after(Duration delay, Callable<Boolean> work) {
        return () -> {
            Lasting.atLeast(delay);
            return work.call();
        };
    }

    /** Commits are tried only when they matter, because they keep slow machines from their recovery. */
    private List<String> recover() throws IOException {
        operator.followAdvice();
        var wrong = new ArrayList<>(operator.hasFinished() ? List.<String>of() : uncommitting());
        if (wrong.isEmpty() && !operator.finish()) {
            wrong.add("the operator cannot finish: " + round.chore());
        }
        wrong.addAll(
                unhealthy(
                        all().stream().filter(name -> !round.chore().is(Chore.Kind.DELETE, name)).toList()));
        return wrong.isEmpty() ? uncommitting() : wrong;
    }

    private List<String> uncommitting() {
        return cluster.machines().stream().filter(node -> !commit(node, CALL))
                .map(node -> node.name() + " commits nothing").toList();
    }

    private List<String> all() {
        return round.services().stream().map(StormService::name).toList();
    }

    private List<String> unhealthy(List<String> wanted) throws IOException {
        var wrong = new ArrayList<>(unsettled());
        wrong.addAll(cluster.unwitnessed());
        wrong.addAll(cluster.unhealthy(wanted));
        return wrong.isEmpty() ? cluster.faultsOfTheData() : wrong;
    }

    /**
     * The product's own word never ends a round. But while it still plans something, the judges keep looking.
     */
    private List<String> unsettled() {
        for (var node : cluster.machines()) {
            var status = cluster.call(node, CALL, "/v1/status").text();
            if (!SETTLED.matcher(status).find() || ABSENT.matcher(status).find()) {
                return List.of(node.name() + " does not see a settled cluster with all nodes");
            }
        }
        return List.of();
    }

    private boolean commit(LabNode node, Duration limit) {
        return cluster
                .call(node, limit, "/v1/edit", "--data", "{\"edits\": [{\"edit\": \"set-node-attribute\", "
                        + "\"node\": \"n1\", \"name\": \"written\", \"value\": \"" + Micros.now() + "\"}]}")
                .succeeded();
    }

    @FunctionalInterface
    private interface Inspection {

        List<String> objections() throws IOException;
    }

    /** Looks until nothing is wrong, or the time is over. Returns what was wrong at the last look. */
    private List<String> await(Duration limit, Inspection inspection) throws IOException {
        long end = Micros.now() + Micros.of(limit);
        var wrong = inspection.objections();
        while (!wrong.isEmpty() && Micros.now() < end) {
            pause();
            wrong = inspection.objections();
        }
        return wrong;
    }

    /** Each look takes time from the nodes. */
    private void pause() {
        Lasting.atLeast(Duration.ofMillis(500).multipliedBy(round.machine().slowness()));
    }

    private void tell(String what) {
        lines.add(new Line(Micros.now(), what));
    }
}
