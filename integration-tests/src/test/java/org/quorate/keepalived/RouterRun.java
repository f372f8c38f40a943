package org.quorate.keepalived;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.quorate.conversations.Sections;

/** Lets all events happen, and writes down after each who holds what and which scripts were called. */
final class RouterRun {

    static final Path RECORDED = Path
            .of("../integration-tests/src/test/resources/org/quorate/keepalived/recorded.txt");
    private static final Pattern HELD = Pattern
            .compile("inet 10\\.7[78]\\.0\\.(1\\d\\d)/|(?m)^10\\.90\\.0\\.(1\\d\\d) ");
    private static final Duration POLL = Duration.ofMillis(200);
    private static final Duration LONGEST = Duration.ofMinutes(2);

    private final Routers routers;
    /** How many calls of each node belong to earlier events. */
    private final Map<String, Integer> earlier = new HashMap<>();
    private final Map<String, Integer> counted = new HashMap<>();
    private String seen = "";
    private long seenSince;

    private RouterRun(Routers routers) {
        this.routers = routers;
    }

    /**
     * The outcome of each event, by its title. An event is over when it has the expected outcome, or when
     * nothing has changed for that long.
     */
    static SequencedMap<String, String> of(Routers routers, Map<String, String> expected, Duration silence)
            throws IOException {
        var run = new RouterRun(routers);
        var outcomes = new LinkedHashMap<String, String>();
        for (var event : RouterEvent.values()) {
            event.happenTo(routers);
            run.seenSince = System.nanoTime();
            await(event.title()).pollInSameThread().pollInterval(POLL).atMost(LONGEST).until(
                    () -> run.look(event).equals(expected.get(event.title()))
                            || System.nanoTime() - run.seenSince > silence.toNanos());
            run.earlier.putAll(run.counted);
            outcomes.put(event.title(), run.seen);
        }
        return outcomes;
    }

    private String look(RouterEvent event) throws IOException {
        var text = new StringBuilder();
        for (var name : Routers.NAMES) {
            text.append(name).append(" holds:").append(held(name)).append('\n');
            if (event.hasTheSameCalls()) {
                calls(name).forEach((caller, states) -> text.append("  " + caller + ": " + states + "\n"));
            }
        }
        if (!text.toString().equals(seen)) {
            seen = text.toString();
            seenSince = System.nanoTime();
        }
        return seen;
    }

    private String held(String name) throws IOException {
        var listed = routers.node(name).isAlive() ? routers.run(name, "ip -o -4 address; ip route") : "";
        return HELD.matcher(listed).results()
                .map(found -> " " + (found.group(1) == null ? found.group(2) + "-route" : found.group(1)))
                .sorted().collect(Collectors.joining());
    }

    /** The calls of different instances have no order. */
    private Map<String, String> calls(String name) throws IOException {
        var node = routers.node(name);
        var lines = Files.readAllLines(node.seenFromHere(node.disk().resolve("calls")));
        counted.put(name, lines.size());
        return lines.stream().skip(earlier.getOrDefault(name, 0)).map(line -> List.of(line.split(" ", 3)))
                .collect(Collectors.toMap(words -> words.get(0) + " " + words.get(1), List::getLast,
                        (before, after) -> before + ", " + after, TreeMap::new));
    }

    static SequencedMap<String, String> recorded() throws IOException {
        return Sections.read(RECORDED);
    }
}
