package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.faults.RoundRecord.Period;
import org.quorate.faults.Testimony.Attempt;
import org.quorate.faults.Testimony.Said;
import org.quorate.faults.Testimony.ToldLoss;

/** Collects the {@link Testimony} of a round. */
final class Hearing {

    private static final Duration RETURN = Duration.ofSeconds(30);
    private static final Duration LOOK = Duration.ofMillis(200);
    /** With more resources, the product rehearses losses in the background or for too long. */
    private static final int FEW_RESOURCES = 50;
    private static final Pattern LOST = Pattern.compile("\"kind\":\"node-lost\",\"node\":\"(\\w+)\"");
    private static final Pattern UNNOTICED = Pattern.compile("\"unnoticed\":\"(\\d+)(m?s)\"");
    private static final Pattern OUTAGE = Pattern
            .compile("\"resource\":\"(?<id>\\w+)\",\"from\":\"[^\"]*\",\"length\":\"(\\d+)(m?s)\"");
    private static final Pattern FATE = Pattern.compile("\"service\":\"(\\w+)\",\"nodes\":\\[([^]]*)]");

    private final CanaryCluster cluster;
    private final StormRound round;
    private final List<Attempt> commits = new CopyOnWriteArrayList<>();
    private final Map<String, Said> before = new TreeMap<>();
    private final Map<String, Boolean> forecast = new TreeMap<>();
    private Instant begun = Instant.now();

    Hearing(CanaryCluster cluster, StormRound round) {
        this.cluster = cluster;
        this.round = round;
    }

    /**
     * Starts the monitors, and notes what is said before any fault. Only a plain pair fails nothing over, and
     * a device that calls a living node off is critical.
     */
    List<String> begin() throws IOException {
        cleanUp();
        Files.writeString(cluster.file("verdicts.wanted"), "");
        int due = round.tells(Lie.WRONG_PLUG) ? 2 : round.shape() == StormShape.PAIR ? 1 : 0;
        var wrong = await(said -> said.code() == due);
        verdicts().stream().filter(Said::isOfNagios).forEach(said -> before.put(said.node(), said));
        round.onlyBlow().filter(blow -> blow.kind() == Blow.Kind.POWER_LOSS
                && round.machine().resources() <= FEW_RESOURCES).ifPresent(this::askForecast);
        begun = Instant.now();
        return wrong.stream().map(each -> "before any fault, " + each).toList();
    }

    private void askForecast(Blow blow) {
        var told = Stream.of(ask("n2", "/v1/survive").split("\"lost\":", -1))
                .filter(one -> one.startsWith("[\"" + blow.node() + "\"]")).findFirst().orElseThrow();
        FATE.matcher(told).results().forEach(fate -> forecast.put(fate.group(1), !fate.group(2).isEmpty()));
        assertThat(forecast).as(told).hasSize(round.services().size());
    }

    private String ask(String node, String path, String... options) {
        return cluster.call(cluster.lab().node(node), RETURN, path, options).text().replaceAll("\\s", "");
    }

    void tried(long from, boolean hasSucceeded) {
        commits.add(new Attempt(new Period(from, Micros.now()), hasSucceeded));
    }

    /** Cleans up after a round that has healed, and waits for the verdicts of before. */
    List<String> awaitReturn() throws IOException {
        cleanUp();
        boolean mayImprove = !round.chore().kind().canBeRepeated();
        return await(said -> said.code() == before.getOrDefault(said.node(), said).code()
                || (mayImprove && said.code() == 0));
    }

    private void cleanUp() {
        if (ask("n2", "/v1/status").contains("\"failed\":[")) {
            cluster.type(cluster.lab().node("n2"), RETURN, List.of("crm", "resource", "cleanup"));
        }
    }

    Testimony end(List<String> unreturned) throws IOException {
        var losses = round.onlyBlow().stream().map(blow -> round.shape().next(blow.node()))
                .flatMap(node -> Stream
                        .of(ask(node, "/v1/history/incidents?since=" + begun).split("\"cause\"", -1)))
                .flatMap(text -> LOST.matcher(text).results()
                        .map(node -> new ToldLoss(node.group(1), outages(text))));
        return new Testimony(before, verdicts(), List.copyOf(commits), unreturned, forecast, losses.toList());
    }

    private static Map<String, Long> outages(String incident) {
        long unnoticed = UNNOTICED.matcher(incident).results().mapToLong(Hearing::micros).sum();
        return OUTAGE.matcher(incident).results()
                .collect(Collectors.toMap(one -> one.group("id"), one -> micros(one) + unnoticed, Long::sum));
    }

    /** The last two groups are a number and its unit. */
    private static long micros(MatchResult time) {
        return Micros.of(time.group(time.groupCount() - 1), time.group(time.groupCount()));
    }

    private List<Said> verdicts() throws IOException {
        return Said.read(cluster.trace("verdicts"));
    }

    /** Waits for a fresh and right answer in both views of every node. Returns what was wrong at last. */
    private List<String> await(Predicate<Said> isRight) throws IOException {
        long from = Micros.now();
        var wrong = new TreeMap<String, String>();
        do {
            Lasting.atLeast(LOOK);
            round.shape().voters().forEach(node -> Stream.of("nagios", "metrics")
                    .forEach(view -> wrong.put(view + " of " + node, "nothing")));
            verdicts().stream().filter(said -> said.time().from() > from).forEach(
                    said -> wrong.replace(said.view() + " of " + said.node(),
                            isRight.test(said) ? "" : said.text()));
            wrong.values().removeIf(String::isEmpty);
        } while (!wrong.isEmpty() && Micros.now() < from + Micros.of(RETURN));
        return wrong.entrySet().stream().map(one -> one.getKey() + " says " + one.getValue()).toList();
    }
}
