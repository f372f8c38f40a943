package org.quorate.witness;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.agent.FenceDevice;
import org.quorate.agent.Vault;
import org.quorate.agent.WitnessProbe;
import org.quorate.daemon.witness.WitnessProbes;
import org.quorate.daemon.witness.WitnessStore;
import org.quorate.daemon.witness.WitnessStores;
import org.quorate.membership.NodeName;

/** The stores of two nodes of one cluster. */
record TwoSigners(String cluster, Path etc) {

    static final NodeName N1 = new NodeName("n1");
    static final NodeName N2 = new NodeName("n2");
    static final Mail.PoisonPill PILL = new Mail.PoisonPill("boot of n2", -7, 12, "life/1");

    static FenceDevice device(Map<String, String> parameters) {
        return new FenceDevice("witness", "witness", new TreeMap<>(parameters));
    }

    WitnessStores of(NodeName node) {
        return new WitnessStores(new WitnessStore.Signer(cluster, node, "boot of " + node), Vault.NONE,
                Path.of("../packaging/src/dist/lib/witness-disk.pl"), etc);
    }

    /**
     * The steps of {@code witness add}, where each node may see another device. Returns the refusal, or
     * nothing.
     */
    String add(FenceDevice onFirst, FenceDevice onSecond, boolean isForced) {
        return add(onFirst, onSecond, isForced, Integer.MAX_VALUE);
    }

    /** Both daemons die after that many of the nodes' steps, so nothing is taken back. */
    String addUntilKilled(FenceDevice device, int steps) {
        return add(device, device, false, steps);
    }

    private String add(FenceDevice onFirst, FenceDevice onSecond, boolean isForced, int steps) {
        var taken = new AtomicInteger();
        var first = new WitnessProbes(of(N1));
        var second = new WitnessProbes(of(N2));
        var boots = new TreeMap<>(Map.of("n1", "boot of n1", "n2", "boot of n2"));
        return new WitnessProbe("id", WitnessProbe.Step.INSPECT, onFirst, boots, isForced)
                .takeAll((node, probe) -> taken.incrementAndGet() > steps
                        ? Optional.of("killed")
                        : node.equals(N1)
                                ? first.take(probe)
                                : second.take(new WitnessProbe(probe.id(), probe.step(), onSecond, boots,
                                        isForced)))
                .orElse("");
    }

    String add(FenceDevice device) {
        return add(device, device, false);
    }

    static List<Mail> mailOfSecond(WitnessReading reading) {
        return reading.signedBy(N2, "boot of n2").stream().map(WitnessReading.Mailbox::mail).toList();
    }
}
