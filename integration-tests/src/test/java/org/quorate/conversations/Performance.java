package org.quorate.conversations;

import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.BiPredicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.compare.ComparedCluster;
import org.quorate.compare.Stack;

/** Plays all acts on one cluster of either product. */
final class Performance {

    private static final Duration LONGEST_ACT = Duration.ofMinutes(3);
    private static final Pattern OBJECT = Pattern
            .compile("(?m)^ +(?:primitive|group|clone|location|colocation|order) (\\S+)");

    private final ComparedCluster cluster;
    private final RecordingAgent agent;
    private final BiPredicate<String, String> isComplete;
    private final Duration silence;
    private final SequencedSet<String> objects = new LinkedHashSet<>();
    private Map<String, String> lastHeard = Map.of();
    private long lastNews;

    private Performance(ComparedCluster cluster, BiPredicate<String, String> isComplete, Duration silence) {
        this.cluster = cluster;
        this.isComplete = isComplete;
        this.silence = silence;
        agent = new RecordingAgent(cluster.lab().client());
    }

    /**
     * The transcript of each story. An act ends when the cluster is idle and its stories are complete, or
     * have had no news for a while.
     *
     * @param isComplete takes the name of a story and its transcript so far
     * @param silence must be longer than a monitor that hangs
     */
    static SequencedMap<String, String> on(Stack.Product product, BiPredicate<String, String> isComplete,
            Duration silence) throws IOException, InterruptedException {
        try (var cluster = ComparedCluster.start(product, RecordingAgent::install)) {
            if (product == Stack.Product.QUORATE) {
                // The stories are not about speed, and a busy machine must not add one.
                cluster.load("property failure-detection=3s");
            }
            var performance = new Performance(cluster, isComplete, silence);
            var transcripts = new LinkedHashMap<String, String>();
            for (var act : Act.all()) {
                transcripts.putAll(performance.play(act));
            }
            return transcripts;
        }
    }

    private Map<String, String> play(Act act) throws IOException, InterruptedException {
        var first = agent.calls().size();
        for (var step : act.steps()) {
            take(step);
        }
        lastNews = System.nanoTime();
        cluster.await("the end of " + act.stories().keySet(), LONGEST_ACT,
                () -> isOver(act, first) && cluster.stack().isSettled(cluster.up()) && isOver(act, first));
        return lastHeard;
    }

    private boolean isOver(Act act, int firstCall) throws IOException {
        var all = agent.calls();
        var calls = all.subList(firstCall, all.size());
        var heard = new LinkedHashMap<String, String>();
        act.stories().forEach((story, resource) -> heard.put(story,
                CallsText.of(calls.stream().filter(call -> call.isOf(resource)).toList())));
        if (!heard.equals(lastHeard)) {
            lastHeard = heard;
            lastNews = System.nanoTime();
        }
        return heard.entrySet().stream().allMatch(story -> isComplete.test(story.getKey(), story.getValue()))
                || System.nanoTime() - lastNews > silence.toNanos();
    }

    private void take(String step) throws IOException, InterruptedException {
        var all = List.of(step.split("\\s+", -1));
        var words = all.subList(1, all.size());
        switch (all.getFirst()) {
            case "load" -> load(step.substring("load\n".length()));
            case "crm" -> cluster.crm(words.toArray(String[]::new));
            case "delete" -> delete(words.isEmpty() ? List.copyOf(objects.reversed()) : words);
            case "answer", "put" -> agent.write(words.subList(0, words.size() - 1), words.getLast());
            case "settle" -> cluster.awaitSettled();
            case "wait" -> Thread.sleep(Duration.ofSeconds(Long.parseLong(words.getFirst())));
            case "shutdown" -> shutDown(words.getFirst());
            case "boot" -> cluster.start(cluster.lab().node(words.getFirst()));
            case "power-off" -> cluster.lab().node(words.getFirst()).kill9();
            default -> throw new IllegalArgumentException("stories.txt has an unknown step: " + step);
        }
    }

    private void load(String configuration) throws IOException {
        cluster.load(configuration.stripTrailing().stripIndent() + "\n");
        OBJECT.matcher(configuration).results().forEach(found -> objects.add(found.group(1)));
    }

    /** Pacemaker's crm would stop the resources first, and takes a second for each. */
    private void delete(List<String> ids) throws IOException {
        ids.forEach(objects::remove);
        if (cluster.product() == Stack.Product.QUORATE) {
            cluster.crm(Stream.concat(Stream.of("--force", "configure", "delete"), ids.stream())
                    .toArray(String[]::new));
            return;
        }
        var output = cluster.up().getFirst().exec("cibadmin", "--delete-all", "--force", "--xpath",
                "/cib/configuration/*/*[@id='" + String.join("' or @id='", ids) + "']");
        if (!output.succeeded()) {
            throw new IOException("cibadmin did not delete " + ids + ": " + output.text());
        }
    }

    private void shutDown(String name) throws IOException {
        var daemon = cluster.daemon(cluster.lab().node(name));
        daemon.signal("TERM");
        cluster.await(name + " has shut down", LONGEST_ACT, () -> !daemon.isAlive());
    }
}
