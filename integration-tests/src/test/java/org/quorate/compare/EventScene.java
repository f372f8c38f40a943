package org.quorate.compare;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import org.quorate.cluster.PowerSwitch;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Poller;

/** One run of an event on one cluster. It watches the client and the server's process. For one thread. */
final class EventScene implements AutoCloseable {

    private static final Duration START_LIMIT = Duration.ofMinutes(1);
    /** A service that is not back this long after the cluster has settled stays down. */
    private static final Duration RETURN_LIMIT = Duration.ofSeconds(20);
    /** As long as systemd waits before it restarts a daemon. */
    static final Duration RESTART_DELAY = Duration.ofSeconds(2);
    /** Every event is watched at least this long, which is beyond the default grace. */
    private static final Duration SHORTEST_WATCH = Duration.ofSeconds(7);
    private static final Duration LOOK = Duration.ofMillis(20);

    @FunctionalInterface
    interface Step {

        void take() throws IOException;
    }

    @FunctionalInterface
    interface Fact {

        boolean holds() throws IOException;
    }

    /**
     * The server's process at the beginning.
     *
     * @param birth its start time, which tells it from a later process with its pid
     * @param logged the length of its log
     */
    private record Server(LabNode node, String pid, String birth, int logged, long nanos) {}

    private final ComparedCluster cluster;
    private final ComparedService service;
    private final Poller poller;
    private final List<String> harms = new ArrayList<>();
    private final SequencedMap<String, Figure> notes = new LinkedHashMap<>();
    private final List<Step> afterwards = new ArrayList<>();
    private Server server;
    private boolean countsSilence = true;

    EventScene(ComparedCluster cluster, ComparedService service) throws IOException {
        this.cluster = cluster;
        this.service = service;
        poller = service.poll(cluster.lab());
        server = findServer();
    }

    /** Forgets what has happened so far, for an event that needs preparation. */
    void beginAgain() throws IOException {
        server = findServer();
    }

    private Server findServer() throws IOException {
        cluster.awaitSettled();
        var settled = System.nanoTime();
        cluster.await("the service answers", START_LIMIT, () -> poller.firstGoodSince(settled).isPresent());
        var node = lab().node(poller.firstGoodSince(settled).orElseThrow().text());
        var pid = Files.readString(node.seenFromHere(service.pidFile())).strip();
        cluster.power().forget();
        return new Server(node, pid, birth(node, pid), log(node).length(), System.nanoTime());
    }

    /** Empty if no such process runs. */
    private static String birth(LabNode node, String pid) throws IOException {
        return NodeScript.run(node, "cut -d' ' -f22 \"/proc/$1/stat\" 2>/dev/null || :", pid);
    }

    private static String log(LabNode node) throws IOException {
        return Files.readString(node.seenFromHere(node.disk().resolve(ComparedService.LOG)),
                StandardCharsets.ISO_8859_1);
    }

    ComparedCluster cluster() {
        return cluster;
    }

    NamespaceLab lab() {
        return (NamespaceLab) cluster.lab();
    }

    ComparedService service() {
        return service;
    }

    /** The node that served at the beginning. */
    LabNode serving() {
        return server.node();
    }

    List<LabNode> others() {
        return lab().nodes().stream().filter(node -> !node.equals(serving())).toList();
    }

    /** Signals the server's process and its children. */
    void signalServer(String signal) throws IOException {
        NodeScript.run(serving(), "kill -s \"$1\" \"$2\" $(pgrep -P \"$2\") 2>/dev/null || :", signal,
                server.pid());
    }

    /** Runs {@code crm} on a node that does not serve. */
    void crm(String... words) throws IOException {
        cluster.crm(others().getFirst(), words);
    }

    /**
     * Keeps a fault up for at least that long. The time counts from when the fault is in place, because the
     * command that causes it can take tenths of a second on a busy machine.
     */
    static void during(Duration length, Step begin, Step end) throws IOException {
        begin.take();
        sleep(length);
        end.take();
    }

    void blackout(Duration length) throws IOException {
        during(length, lab()::beginBlackout, lab()::endBlackout);
    }

    static void sleep(Duration time) throws InterruptedIOException {
        try {
            Thread.sleep(time);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }

    /** Whether a fact comes to hold within the limit. */
    static boolean within(Duration limit, Fact fact) throws IOException {
        var deadline = System.nanoTime() + limit.toNanos();
        while (!fact.holds()) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            sleep(LOOK);
        }
        return true;
    }

    /** Waits for a fact, and notes how long after {@code began} it held. */
    void milestone(long began, String name, Fact fact) throws IOException {
        note(name, within(START_LIMIT, fact)
                ? Figure.of(Duration.ofNanos(System.nanoTime() - began))
                : Figure.NEVER);
    }

    boolean hasAnswerSince(long nanos) {
        return poller.firstGoodSince(nanos).isPresent();
    }

    boolean hasAnswerFromAnother() {
        return poller.firstFromAnother(serving(), server.nanos()).isPresent();
    }

    /** After a takeover, notes how much of it the agents took. */
    void noteAgentTime() throws IOException {
        var answer = poller.firstFromAnother(serving(), server.nanos());
        if (answer.isPresent()) {
            cluster.awaitSettled();
            cluster.stack().agentTime(others().getFirst(), server.nanos(), answer.get().nanos())
                    .ifPresent(time -> note("the agents take", Figure.of(time)));
        }
    }

    void harm(String what) {
        harms.add(what);
    }

    void note(String name, Figure figure) {
        notes.put(name, figure);
    }

    /** Ends the client, for an event whose silence says nothing. */
    void sendClientAway() {
        countsSilence = false;
        poller.close();
    }

    /** Adds a step that undoes a preparation once the outcome is known. */
    void afterwards(Step step) {
        afterwards.add(step);
    }

    /** Starts what is down, waits until all is settled, and says what the event has done. */
    EventOutcome finish() throws IOException {
        sleep(RESTART_DELAY);
        cluster.mend();
        sleep(SHORTEST_WATCH.minusNanos(System.nanoTime() - server.nanos()));
        cluster.mend();
        var settled = System.nanoTime();
        if (countsSilence && !within(RETURN_LIMIT, () -> hasAnswerSince(settled))) {
            harm("stays down");
            countsSilence = false;
        }
        var silence = poller.longestOutageSince(server.nanos()).map(Poller.Outage::duration)
                .filter(_ -> countsSilence);
        var fenced = cluster.power().shots().stream().map(PowerSwitch.Shot::node).distinct().toList();
        var outcome = new EventOutcome(silence.orElse(null), fate(), fenced, harms, notes);
        for (var step : afterwards) {
            step.take();
        }
        return outcome;
    }

    private EventOutcome.Fate fate() throws IOException {
        if (birth(serving(), server.pid()).equals(server.birth())) {
            return EventOutcome.Fate.SAME;
        }
        return service.endedCleanly(server.pid(), log(serving()).substring(server.logged()))
                ? EventOutcome.Fate.ENDED
                : EventOutcome.Fate.KILLED;
    }

    @Override
    public void close() {
        poller.close();
    }
}
