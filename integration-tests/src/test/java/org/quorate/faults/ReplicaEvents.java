package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.crmsh.lab.LabNode;

/** The rules of docs/design/replicas.md, each with the event that would lose writes without it. */
record ReplicaEvents(Recipe recipe, RecipeSite site) {

    private static final String RECORD = "attrd_updater -Q -n data-position-db-server";
    private static final String SERVER = "pgrep -xo $program";
    private static final String MAY_BE_AHEAD = "may have writes that the primary lacks";

    void playAll() throws IOException {
        aHealthySiteFailsOverAndGainsNoAlarm();
        aReplicaWithoutItsLinkIsReportedAndNotPromoted();
        aStrayWriteIsReportedAndIsNoSource();
        aServerThatRefusesTheAgentGoesOnServing();
        anEmptyFirstNodeWaitsForTheNodesWithData();
        aPrimaryWhoseDiskHasLostWritesGetsThemFromAReplica();
        playLosses();
    }

    void playLosses() throws IOException {
        aReplicaThatLagsFetchesTheRestAndTheOldPrimaryReturns();
        aPrimaryThatHasLostItsDataIsNotPromoted();
        aPrimaryThatHasWrittenAloneIsWaitedForUntilTheOperatorGivesItUp();
    }

    private List<LabNode> nodes() {
        return site.cluster().lab().nodes();
    }

    private List<LabNode> others(LabNode node) {
        return nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    private void onEach(String line) throws IOException {
        for (var node : nodes()) {
            site.must(node, line);
        }
    }

    /** It lasts until the node loses its power, or until {@link #reachAll}. */
    private void stopAnswering(LabNode server, LabNode other) throws IOException {
        site.must(server, "nft 'add table ip t; add chain ip t c { type filter hook output priority 0; };"
                + " add rule ip t c ip daddr " + other.address() + " tcp sport { 3306, 5432, 6379 } drop'");
    }

    private void reachAll() throws IOException {
        onEach("nft add table ip t && nft delete table ip t");
    }

    /** Without writes, a stray one is the newest, and a power loss finds none under way. */
    private void quietTheClient() throws IOException {
        for (var node : nodes()) {
            stopAnswering(node, site.cluster().lab().client());
        }
    }

    private void awaitNoAlarm() throws IOException {
        site.awaitWhole();
        awaitText(site.serving(), "crm status nagios", "QUORATE OK");
    }

    private void begin(String story) throws IOException {
        ProgressPrinter.say(recipe + ": " + story);
        onEach("drop_kept");
        site.must(site.serving(), "crm resource cleanup db && crm resource clear db");
        awaitNoAlarm();
    }

    private void aHealthySiteFailsOverAndGainsNoAlarm() throws IOException {
        begin("a healthy failover");
        var primary = site.serving();
        var heir = others(primary).getFirst();
        quietTheClient();

        site.cluster().test().powerOff(primary);
        awaitText(heir, "crm status | grep -c 'Promoted on n[^" + primary.name().substring(1) + "]'", "1");
        site.cluster().powerOn(primary);
        awaitText(primary, "crm status", "3 of 3 nodes");
        reachAll();

        site.awaitWrites();
        awaitNoAlarm();
    }

    private void aReplicaWithoutItsLinkIsReportedAndNotPromoted() throws IOException {
        begin("a replica without its link");
        var primary = site.serving();
        var stale = others(primary).getFirst();
        var pid = site.must(primary, SERVER);

        stopAnswering(primary, stale);
        awaitText(stale, "crm_attribute -p db-server -G -q", "-INFINITY");
        awaitText(stale, "crm status nagios", "db-server is degraded");
        site.type(stale, "crm --timeout 10s -w resource move db " + stale.name());
        site.awaitWrites();
        assertThat(site.must(primary, SERVER)).isEqualTo(pid);

        site.must(primary, "crm resource clear db");
        reachAll();
        awaitNoAlarm();
    }

    private void aStrayWriteIsReportedAndIsNoSource() throws IOException {
        begin("a stray write");
        var heir = others(site.serving()).getFirst();
        var written = others(site.serving()).getLast();
        quietTheClient();

        site.must(written, "write_stray");
        site.must(heir, "crm resource move db " + heir.name());
        awaitText(heir, "crm status", "Promoted on " + heir.name());
        reachAll();

        site.awaitWhole();
        awaitText(written, "crm status", MAY_BE_AHEAD);
        assertThat(site.must(written, "kept")).contains(".ahead-");
    }

    private void aServerThatRefusesTheAgentGoesOnServing() throws IOException {
        begin("a refused login");
        var primary = site.serving();
        var pid = site.must(primary, SERVER);
        if (recipe == Recipe.MARIADB) {
            site.must(primary, "give_root_a_password");
            awaitText(primary, "find /run/quorate /run/resource-agents -name as-user", "as-user");
            awaitText(primary, "crm status nagios", "QUORATE OK");
            site.must(primary, "take_the_password_back");
        }

        site.must(primary, "refuse_agent");
        awaitText(primary, "crm status", "refuses the agent's login");
        site.awaitWrites();
        site.must(primary, "admit_agent");

        awaitNoAlarm();
        assertThat(site.must(primary, SERVER)).isEqualTo(pid);
    }

    /** A cluster that is set up anew has no records. */
    private void anEmptyFirstNodeWaitsForTheNodesWithData() throws IOException {
        begin("an empty first node");
        var first = nodes().getFirst();
        var heir = nodes().getLast();
        site.must(first, "crm resource move db " + heir.name());
        awaitText(heir, "crm status", "Promoted on " + heir.name());
        site.awaitWhole();
        site.must(first, "crm -w resource stop db && crm resource clear db && install_anew");
        onEach("attrd_updater -n data-position-db-server -D");

        site.must(first, "crm resource start db");
        awaitText(first, "crm status", "there is data already on n2 n3");
        assertThat(site.type(first, "crm status").text()).doesNotContain("Promoted on");

        site.must(heir, "crm node status-attr " + heir.name() + " set promote-anyway-db-server yes");
        site.awaitWrites();
        site.awaitWhole();
    }

    /** One replica lags too, so the other is the only holder, and it comes back last. */
    private void aPrimaryWhoseDiskHasLostWritesGetsThemFromAReplica() throws IOException {
        begin("a disk that loses writes");
        var primary = site.serving();
        var lagging = others(primary).getFirst();
        var holder = others(primary).getLast();
        stopAnswering(primary, lagging);
        site.must(primary, "stop_syncing");
        awaitText(primary, RECORD + " | grep :shared: | cut -d : -f 5 | sed 's/^/only /'",
                "only " + holder.name() + "\"");
        site.awaitWrites();
        int acknowledged = site.client().good();
        site.awaitWrites();

        for (var node : List.of(primary, lagging, holder)) {
            site.cluster().test().powerOff(node);
        }
        site.cluster().powerOn(primary);
        site.cluster().powerOn(lagging);
        awaitText(primary, "crm status", "none of the replicas with its last writes answers");
        site.cluster().powerOn(holder);

        site.awaitWrites();
        awaitNoAlarm();
        assertThat(RecipeSite.missing(site.must(site.cluster().lab().client(), "rows"), acknowledged))
                .isEmpty();
    }

    private void awaitText(LabNode node, String line, String wanted) throws IOException {
        site.await(line + " says " + wanted, () -> Stream.of(site.type(node, line).text())
                .filter(said -> !said.replaceAll("\\s+", " ").contains(wanted)).toList());
    }

    private void aReplicaThatLagsFetchesTheRestAndTheOldPrimaryReturns() throws IOException {
        ProgressPrinter.say(recipe + ": a replica that lags");
        var primary = site.serving();
        var lagging = others(primary).getFirst();
        site.must(lagging,
                "crm configure location ban db role=Promoted -inf: " + others(primary).getLast().name());
        stopAnswering(primary, lagging);
        site.awaitWrites();
        primary.cutLink();
        site.must(primary, "write_unacknowledged && mkdir -p $data.diverged && touch $data.diverged/older");

        site.cluster().test().powerOff(primary);
        site.awaitWrites();
        site.cluster().powerOn(primary);

        site.awaitWhole();
        assertThat(site.serving()).isEqualTo(lagging);
        assertThat(site.must(primary, "kept")).contains(recipe == Recipe.REDIS ? ".ahead-" : ".diverged-");
        awaitText(primary, "crm status", MAY_BE_AHEAD);
        site.must(primary, "ls $data.diverged*/older && was_rewound && crm configure delete ban");
    }

    private void aPrimaryThatHasLostItsDataIsNotPromoted() throws IOException {
        ProgressPrinter.say(recipe + ": a lost disk");
        var primary = site.serving();

        site.must(primary, "lose_data");

        site.awaitWrites();
        site.awaitWhole();
        assertThat(site.serving()).isNotEqualTo(primary);
    }

    private void aPrimaryThatHasWrittenAloneIsWaitedForUntilTheOperatorGivesItUp() throws IOException {
        ProgressPrinter.say(recipe + ": a primary that was alone");
        var primary = site.serving();
        var heir = others(primary).getFirst();
        for (var replica : others(primary)) {
            stopAnswering(primary, replica);
        }
        awaitText(primary, RECORD, ":alone:");
        site.awaitWrites();
        long kept = site.must(primary, "kept").lines().count();
        var order = "crm node status-attr " + heir.name() + " set promote-anyway-db-server yes";

        site.cluster().test().powerOff(primary);
        awaitText(heir, "crm status", "2 of 3 nodes");
        awaitText(heir, "crm cluster wait; crm status", order);
        assertThat(site.type(heir, "crm status").text()).doesNotContain("Promoted on");

        site.must(heir, order);
        site.awaitWrites();
        site.cluster().powerOn(primary);
        awaitText(primary, "is_shared && echo whole", "whole");
        assertThat(site.must(primary, "kept").lines().count()).isEqualTo(kept + 1);
        awaitText(primary, "crm status", MAY_BE_AHEAD);
    }
}
