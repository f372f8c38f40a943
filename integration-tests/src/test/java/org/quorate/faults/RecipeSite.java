package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;
import org.jspecify.annotations.Nullable;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.cluster.ManualPage;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.demo.View;
import org.quorate.crmsh.lab.BundledScript;
import org.quorate.crmsh.lab.LabNode;
import org.quorate.crmsh.lab.LabPlan;
import org.quorate.crmsh.lab.Output;
import org.quorate.crmsh.lab.Poller;

/** A cluster on which a recipe's page was typed, and a client that counts its acknowledged writes. */
final class RecipeSite implements AutoCloseable {

    static final String SCRIPTS = Path.of("src/test/resources/org/quorate/servers").toAbsolutePath()
            .toString();

    private final Recipe recipe;
    private final StormCluster cluster;
    private final Duration limit;
    private @Nullable Poller client;

    /** The last row that was written before the site was last whole, and the rows that were missing then. */
    private int settled;
    private Set<Integer> lost = Set.of();

    RecipeSite(Recipe recipe) throws IOException {
        this.recipe = recipe;
        var round = StormRound.drawFor(0, recipe);
        limit = HealingJudge.limit(round);
        cluster = recipe.machine().isVirtual()
                ? new DrbdCluster(recipe.shape(), LabPlan.Init.SYSTEMD, node -> must(node, "boot"))
                : new CanaryCluster(round, node -> must(node, "boot"));
        cluster.checkDataWith(this::faultsOfTheData);
    }

    StormCluster cluster() {
        return cluster;
    }

    Poller client() {
        return Objects.requireNonNull(client);
    }

    void setUp() throws IOException {
        setUp("before_the_page");
    }

    /** @param first a line that is typed on the empty cluster */
    void setUp(String first) throws IOException {
        cluster.lab().runInHolder("mount -o remount,size=6g /run");
        switch (cluster) {
            case CanaryCluster namespaces -> namespaces.switchOn();
            case DrbdCluster machines -> machines.bootAll();
        }
        await("the cluster has formed", this::unsettled);
        must(cluster.lab().nodes().getLast(), first);
        for (var step : ManualPage.steps("../config-examples/" + recipe + "/README.md", "Set up",
                recipe.shape().dataNodes())) {
            must(cluster.lab().node(step.node()), step.command());
        }
        await("the recipe runs", this::unplaced);
        must(recipe.machine().isVirtual() ? cluster.lab().bootClientMachine() : serving(), "admit_client");
        client = recipe == Recipe.SYSTEMD_WEB
                ? cluster.lab().poll(MysqlDrbd.ADDRESS, 80)
                : cluster.lab().poll(writer(recipe.toString()));
        awaitWhole();
    }

    static List<String> writer(String script) {
        return words(script, "write \"$1\"", BundledScript.of(MysqlDrbd.class, "writer.pl"));
    }

    /** The command that runs a line of shell with the functions of that script. */
    static List<String> words(String script, String line, String argument) {
        return List.of("sh", SCRIPTS + "/site.sh", ClusterUnderTest.HOME.toString(), script, line, argument);
    }

    Output type(LabNode node, String line) {
        return cluster.type(node, limit, words(recipe.toString(), line, ""));
    }

    String must(LabNode node, String line) throws IOException {
        var said = type(node, line);
        if (!said.succeeded()) {
            throw new IOException(node.name() + "# " + line + ": " + said.text());
        }
        return said.text();
    }

    /** The node on which the service was seen last. */
    LabNode serving() throws IOException {
        return cluster.lab().node(Sign.read(cluster.trace("signs")).stream()
                .filter(sign -> sign.resource().equals(recipe.services().getFirst().name()))
                .max(Comparator.comparingLong(Sign::at)).orElseThrow().node());
    }

    void awaitWhole() throws IOException {
        await("all nodes are whole", () -> {
            var wrong = unplaced();
            return wrong.isEmpty() ? faultsOfTheData() : wrong;
        });
    }

    /** Waits for writes that have all begun after this call. */
    void awaitWrites() throws IOException {
        int wanted = client().good() + 5;
        await("the client is served",
                () -> client().good() > wanted ? List.of() : List.of("" + client().last()));
    }

    void await(String what, Callable<List<String>> objections) throws IOException {
        try {
            Awaitility.await(what).atMost(limit)
                    .pollInterval(Duration.ofMillis(500L * recipe.machine().slowness()))
                    .untilAsserted(() -> assertThat(objections.call()).isEmpty());
        } catch (ConditionTimeoutException e) {
            var folder = Path.of("target/storm", recipe.toString()).toAbsolutePath();
            cluster.keep(folder);
            keepServerLogs(folder);
            throw new AssertionError(e.getMessage() + "\nTraces and logs: " + folder, e);
        }
    }

    private List<String> unsettled() {
        var view = cluster.test().cluster().get(cluster.lab().nodes().getLast(), "/v1/status").map(View::of)
                .orElse(View.NOTHING);
        return view.isSettled() && view.members() == 3 ? List.of() : List.of(view.toString());
    }

    private List<String> unplaced() throws IOException {
        var wrong = unsettled();
        return wrong.isEmpty()
                ? cluster.unhealthy(recipe.services().stream().map(StormService::name).toList())
                : wrong;
    }

    private List<String> faultsOfTheData() {
        if (client().firstGoodSince(System.nanoTime() - TimeUnit.SECONDS.toNanos(1)).isEmpty()) {
            return List.of("the client is not served: " + client().last());
        }
        int last = client().good();
        for (var node : recipe.shape().dataNodes()) {
            var said = type(cluster.lab().node(node), "is_whole " + last);
            if (!said.succeeded()) {
                return List.of(node + " does not replicate: " + said.text().strip());
            }
        }
        return recipe == Recipe.SYSTEMD_WEB ? List.of() : lostRows(last);
    }

    /** Redis may lose what its replicas did not have yet, and nothing else. */
    private List<String> lostRows(int last) {
        var rows = type(cluster.lab().client(), "rows");
        if (!rows.succeeded()) {
            return List.of("the rows cannot be read");
        }
        var missing = missing(rows.text(), last);
        if (missing.stream()
                .anyMatch(row -> recipe != Recipe.REDIS || (row <= settled && !lost.contains(row)))) {
            return List.of(missing.size() + " acknowledged rows are lost, from row " + missing.getFirst());
        }
        lost = missing;
        settled = last;
        return List.of();
    }

    static SortedSet<Integer> missing(String rows, int last) {
        var there = rows.lines().collect(Collectors.toSet());
        return IntStream.rangeClosed(1, last).filter(row -> !there.contains(Integer.toString(row))).boxed()
                .collect(Collectors.toCollection(TreeSet::new));
    }

    void keepServerLogs(Path folder) throws IOException {
        for (var node : cluster.lab().nodes()) {
            Files.writeString(folder.resolve(node.name() + "-server.txt"), type(node, "logs").text());
        }
    }

    String summary() {
        return recipe == Recipe.SYSTEMD_WEB
                ? "no writes"
                : "acknowledged rows that were checked: " + settled + ", lost: " + lost.size();
    }

    @Override
    public void close() throws IOException {
        if (client != null) {
            client.close();
        }
        cluster.close();
    }
}
