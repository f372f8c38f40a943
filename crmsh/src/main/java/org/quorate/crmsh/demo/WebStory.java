package org.quorate.crmsh.demo;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.NamespaceLab;
import org.quorate.crmsh.lab.Poller;

/** The steps of the web demo. A step that times out throws an IOException that names the condition. */
final class WebStory {

    private static final Duration START_LIMIT = Duration.ofSeconds(30);
    private static final Duration RECOVERY_LIMIT = Duration.ofSeconds(20);
    /** Twice the default failure detection, so every lease ends. */
    private static final int BLACKOUT_MS = 1000;

    /** A line of the summary. */
    record Finding(String what, Duration silence, String remark) {}

    private final Display display;
    private final Stage stage;
    private final int pauseMs;
    private final List<Finding> findings = new ArrayList<>();

    /** @param pauseMs the pause between steps that gives viewers time to read */
    WebStory(Display display, Stage stage, int pauseMs) {
        this.display = display;
        this.stage = stage;
        this.pauseMs = pauseMs;
    }

    void tell() throws IOException {
        begin();
        failover();
        comeBack();
        plannedMove();
        Stage.pause(pauseMs);
        part("A blackout: the switch drops every packet for a second");
        if (stage.lab() instanceof NamespaceLab lab) {
            blackout(lab);
        } else {
            display.say("Loopback has no switch, so this cannot be shown here.");
        }
    }

    /** A node of a pair that misses its peer has no quorum, so only the client knows who serves. */
    void tellOfPair() throws IOException {
        begin();
        var first = stage.active();
        var second = stage.bystander();
        part("The active node dies; the other has no majority, but the gateway answers");
        var killed = System.nanoTime();
        display.event(first.name(), "is killed");
        first.kill9();
        var answer = awaitOther(first, killed);
        record("kill -9 of the node that serves", killed, answer.text() + " took over");

        Stage.pause(pauseMs);
        part("The dead node comes back; the service stays where it is");
        var back = System.nanoTime();
        first.revive();
        display.event(first.name(), "has power again, its daemon starts");
        stage.cluster().startDaemon(first);
        record("the node comes back", back, "stays on " + awaitMerge());

        Stage.pause(pauseMs);
        part("The active node's cable is pulled: it hears neither peer nor gateway, and lets go");
        var cut = System.nanoTime();
        display.event(second.name(), "has lost its cable");
        second.cutLink();
        awaitOther(second, cut);
        stage.await(second.name() + " lets go", RECOVERY_LIMIT,
                () -> !second.exec("ip", "address").text().contains(WebVip.ADDRESS));
        display.event(second.name(), "has given the address up; its cable is plugged in again");
        second.healLink();
        var serves = awaitMerge();
        record("the cable of the node that serves is pulled", cut, serves + " took over");
    }

    /** Returns the node that serves then. */
    private String awaitMerge() throws IOException {
        stage.await("both nodes have quorum, and have settled", START_LIMIT,
                () -> stage.lab().nodes().stream()
                        .allMatch(node -> stage.cluster().status(node).map(View::of)
                                .filter(view -> view.isQuorate() && view.isSettled() && view.members() == 2)
                                .isPresent()));
        var now = System.nanoTime();
        stage.await("the service answers", RECOVERY_LIMIT,
                () -> stage.poller().firstGoodSince(now).isPresent());
        return stage.poller().firstGoodSince(now).orElseThrow().text();
    }

    private boolean isPair() {
        return stage.lab().nodes().size() == 2;
    }

    private void part(String title) {
        display.heading("");
        display.heading(title);
    }

    private void begin() throws IOException {
        var cluster = stage.cluster();
        display.heading("");
        display.heading((isPair() ? "Two" : "Three") + " daemons start and find each other");
        var started = System.nanoTime();
        for (var node : stage.lab().nodes()) {
            cluster.startDaemon(node);
        }
        stage.await("all nodes are members", START_LIMIT,
                () -> stage.view().isQuorate() && stage.view().members() == stage.lab().nodes().size());
        stage.loadService();
        stage.await("the service answers", START_LIMIT,
                () -> stage.poller().firstGoodSince(started).isPresent());
        stage.await("the cluster is settled", START_LIMIT, () -> stage.view().isSettled());
        var first = stage.poller().firstGoodSince(started).orElseThrow();
        findings.add(new Finding((isPair() ? "two" : "three") + " cold daemons, loaded, served",
                Duration.ofNanos(first.nanos() - started), first.text() + " serves"));
    }

    private void failover() throws IOException {
        var victim = stage.active();
        part("The active node dies: all its processes are killed and its link goes down");
        var wasDc = stage.view().dc().equals(victim.name());
        var killed = System.nanoTime();
        display.event(victim.name(), "is killed" + (wasDc ? "; it also led the cluster" : ""));
        victim.kill9();
        var answer = awaitOther(victim, killed);
        record("kill -9 of the node that serves" + (wasDc ? " and leads" : ""), killed,
                answer.text() + " took over");
        stage.await("the cluster is settled", RECOVERY_LIMIT, () -> stage.view().isSettled());
        dead = victim;
    }

    private LabNode dead() throws IOException {
        if (dead == null) {
            throw new IOException("no node was killed");
        }
        return dead;
    }

    private @org.jspecify.annotations.Nullable LabNode dead;

    private Poller.Answer awaitOther(LabNode old, long since) throws IOException {
        stage.await("another node than " + old.name() + " answers", RECOVERY_LIMIT,
                () -> stage.poller().firstFromAnother(old, since).isPresent());
        return stage.poller().firstFromAnother(old, since).orElseThrow();
    }

    private void record(String what, long since, String remark) {
        var silence = stage.poller().longestOutageSince(since).map(Poller.Outage::duration)
                .orElse(Duration.ZERO);
        findings.add(new Finding(what, silence, remark));
        display.heading("         the client was without an answer for " + silence.toMillis() + " ms");
    }

    private void comeBack() throws IOException {
        var node = dead();
        Stage.pause(pauseMs);
        part("The dead node comes back; the service stays where it is");
        var server = stage.active();
        node.revive();
        display.event(node.name(), "has power again, its daemon starts");
        var begun = System.nanoTime();
        stage.cluster().startDaemon(node);
        stage.await(node.name() + " is a member again", START_LIMIT,
                () -> stage.view().isMember(node.name()) && stage.view().isSettled());
        if (!stage.active().equals(server)) {
            throw new IOException("the service moved from " + server.name() + " without a reason");
        }
        record("the node comes back", begun, "stays on " + server.name());
    }

    private void plannedMove() throws IOException {
        var node = stage.active();
        Stage.pause(pauseMs);
        part("A planned move: " + node.name() + " is put into standby, and online again");
        var begun = System.nanoTime();
        stage.crm("node", "standby", node.name());
        var answer = awaitOther(node, begun);
        stage.await("the cluster is settled", RECOVERY_LIMIT, () -> stage.view().isSettled());
        record("crm node standby " + node.name(), begun, "moved to " + answer.text());
        stage.crm("node", "online", node.name());
        stage.await("the cluster is settled", RECOVERY_LIMIT,
                () -> stage.view().isSettled() && !stage.view().standby().contains(node.name()));
    }

    private void blackout(NamespaceLab lab) throws IOException {
        if (!lab.hasCgroups()) {
            display.event("lab", "no cgroups here to pause the service, so it gets a grace");
            stage.crm("resource", "meta", "web", "set", "grace", "5s");
            stage.await("the cluster is settled", RECOVERY_LIMIT, () -> stage.view().isSettled());
        }
        var node = stage.active();
        var process = WebVip.serverPid(node);
        var begun = System.nanoTime();
        display.event("switch", "drops every packet");
        lab.beginBlackout();
        Stage.pause(BLACKOUT_MS);
        lab.endBlackout();
        var ended = System.nanoTime();
        display.event("switch", "works again");
        stage.await("the service answers", RECOVERY_LIMIT,
                () -> stage.poller().firstGoodSince(ended).isPresent());
        stage.await("the cluster is settled", RECOVERY_LIMIT,
                () -> stage.view().isQuorate() && stage.view().isSettled());
        var isSame = stage.active().equals(node) && WebVip.serverPid(node).equals(process);
        record("a blackout of " + BLACKOUT_MS + " ms", begun, isSame ? "the same process" : "a new process");
    }

    List<String> summary() {
        var lines = new ArrayList<String>();
        lines.add(String.format(Locale.ROOT, "%-48s %11s", "what happened", "silence, ms"));
        for (var finding : findings) {
            lines.add(
                    String.format(Locale.ROOT, "%-48s %11d  %s", finding.what(), finding.silence().toMillis(),
                            finding.remark()));
        }
        return lines;
    }
}
