package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.crmsh.lab.LabNode;

/** The rules of docs/design/replicas.md, each with the event that would lose writes without it. */
record ReplicaEvents(RecipeSite site) {

    private static final String RECORD = "attrd_updater -Q -n data-position-db-server";
    private static final String KEPT = "ls -d /var/lib/mysql.* /var/lib/postgresql/*/main.* 2>/dev/null || :";

    void playAll() throws IOException {
        aReplicaThatLagsFetchesTheRestAndTheOldPrimaryReturns();
        aPrimaryThatHasLostItsDataIsNotPromoted();
        aPrimaryThatHasWrittenAloneIsWaitedForUntilTheOperatorGivesItUp();
    }

    private List<LabNode> others(LabNode node) {
        return site.cluster().lab().nodes().stream().filter(other -> !other.equals(node)).toList();
    }

    /** It lasts until the node loses its power. */
    private void stopReplication(LabNode primary, LabNode replica) throws IOException {
        site.must(primary, "nft 'add table ip t; add chain ip t c { type filter hook output priority 0; };"
                + " add rule ip t c ip daddr " + replica.address() + " tcp sport { 3306, 5432 } drop'");
    }

    private void awaitText(LabNode node, String line, String wanted) throws IOException {
        site.await(line + " says " + wanted, () -> Stream.of(site.type(node, line).text())
                .filter(said -> !said.replaceAll("\\s+", " ").contains(wanted)).toList());
    }

    private void aReplicaThatLagsFetchesTheRestAndTheOldPrimaryReturns() throws IOException {
        var primary = site.serving();
        var lagging = others(primary).getFirst();
        site.must(lagging,
                "crm configure location ban db role=Promoted -inf: " + others(primary).getLast().name());
        stopReplication(primary, lagging);
        site.awaitWrites();
        primary.cutLink();
        site.must(primary, "write_unacknowledged");

        site.cluster().test().powerOff(primary);
        site.awaitWrites();
        site.cluster().powerOn(primary);

        site.awaitWhole();
        assertThat(site.serving()).isEqualTo(lagging);
        assertThat(site.must(primary, KEPT)).contains(".diverged");
        site.must(primary, "was_rewound && crm configure delete ban");
    }

    private void aPrimaryThatHasLostItsDataIsNotPromoted() throws IOException {
        var primary = site.serving();

        site.must(primary, "lose_data");

        site.awaitWrites();
        site.awaitWhole();
        assertThat(site.serving()).isNotEqualTo(primary);
    }

    private void aPrimaryThatHasWrittenAloneIsWaitedForUntilTheOperatorGivesItUp() throws IOException {
        var primary = site.serving();
        var heir = others(primary).getFirst();
        for (var replica : others(primary)) {
            stopReplication(primary, replica);
        }
        awaitText(primary, RECORD, ":alone:");
        site.awaitWrites();
        long kept = site.must(primary, KEPT).lines().count();
        var order = "crm node status-attr " + heir.name() + " set promote-anyway-db-server yes";

        site.cluster().test().powerOff(primary);
        awaitText(heir, "crm status", "2 of 3 nodes");
        awaitText(heir, "crm cluster wait; crm status", order);
        assertThat(site.type(heir, "crm status").text()).doesNotContain("Promoted on");

        site.must(heir, order);
        site.awaitWrites();
        site.cluster().powerOn(primary);
        awaitText(primary, "is_shared && echo whole", "whole");
        assertThat(site.must(primary, KEPT).lines().count()).isEqualTo(kept + 1);
    }
}
