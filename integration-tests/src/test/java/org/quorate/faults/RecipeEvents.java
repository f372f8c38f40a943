package org.quorate.faults;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import org.quorate.cluster.ClusterUnderTest;
import org.quorate.crmsh.lab.LabNode;

/** What every recipe must survive. Each event ends with a whole site, and returns the client's outage. */
record RecipeEvents(Recipe recipe, RecipeSite site) {

    void playAll() throws IOException {
        ProgressPrinter.say(recipe + ": switchover " + switchOver().toMillis() + " ms");
        ProgressPrinter.say(recipe + ": killed server " + killServer().toMillis() + " ms");
        var victim = site.serving();
        ProgressPrinter.say(recipe + ": power loss " + cutPower(victim).toMillis() + " ms");
        ProgressPrinter.say(recipe + ": return " + bringBack(victim).toMillis() + " ms; " + site.summary());
        assertThat(Running.overlaps(Running.of(Sign.read(site.cluster().trace("signs"))))).isEmpty();
    }

    private Duration switchOver() throws IOException {
        var target = site.serving().name().equals("n1") ? "n2" : "n1";
        long begun = System.nanoTime();
        site.must(site.cluster().lab().nodes().getLast(),
                "crm --timeout 3min -w resource move " + recipe.moved() + " " + target);
        site.awaitWrites();
        site.awaitWhole();
        assertThat(site.serving().name()).isEqualTo(target);
        return ClusterUnderTest.silence(site.client(), begun);
    }

    private Duration killServer() throws IOException {
        var victim = site.serving();
        long begun = System.nanoTime();
        site.must(victim, "kill_server");
        site.awaitWrites();
        site.awaitWhole();
        return ClusterUnderTest.silence(site.client(), begun);
    }

    /** It ends when the client is served again, with the node still off unless a fencing has rebooted it. */
    Duration cutPower(LabNode victim) throws IOException {
        long begun = System.nanoTime();
        site.cluster().test().powerOff(victim);
        site.awaitWrites();
        return ClusterUnderTest.silence(site.client(), begun);
    }

    Duration bringBack(LabNode victim) throws IOException {
        long begun = System.nanoTime();
        site.cluster().powerOn(victim);
        site.awaitWhole();
        return ClusterUnderTest.silence(site.client(), begun);
    }
}
