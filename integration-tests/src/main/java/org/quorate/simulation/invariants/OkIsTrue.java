package org.quorate.simulation.invariants;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Claim;
import org.quorate.model.ResourceId;
import org.quorate.simulation.scenario.Scenario;
import org.quorate.simulation.world.Invariant;
import org.quorate.simulation.world.Machine;
import org.quorate.simulation.world.SimulatedDaemon;
import org.quorate.simulation.world.World;
import org.quorate.status.Assessment;
import org.quorate.status.Look;

/**
 * No node's verdict is OK when a service has been down, or no node has been the DC, for 10 s. A service that
 * runs twice ends the run at once ({@link ActiveAtMostOnce}).
 */
public final class OkIsTrue implements Invariant {

    private static final long LIMIT = 10_000_000_000L;
    private static final long CHECK_EVERY = 100_000_000L;

    /** Since when each wrong has lasted, by its words. */
    private final SortedMap<String, Long> wrongs = new TreeMap<>();
    private final Map<SimulatedDaemon, SimulatedVerdict> statuses = new HashMap<>();
    private long changes;
    private long nextCheck = Scenario.BOOT;
    private long nextLook = Scenario.BOOT;

    @Override
    public void afterStep(World world) {
        long now = world.agenda().now();
        if (!wrongs.isEmpty() && changes != world.changes()) {
            // A service can run between two checks.
            changes = world.changes();
            wrongs.keySet().retainAll(wrongs(world));
        }
        if (now < nextCheck) {
            return;
        }
        nextCheck = now + CHECK_EVERY;
        var present = wrongs(world);
        wrongs.keySet().retainAll(present);
        present.forEach(wrong -> wrongs.putIfAbsent(wrong, now));
        var lasting = wrongs.entrySet().stream().filter(wrong -> now - wrong.getValue() >= LIMIT)
                .map(Map.Entry::getKey).toList();
        boolean looks = now >= nextLook;
        nextLook += looks ? Look.INTERVAL.toNanos() : 0;
        for (var machine : world.machines()) {
            var daemon = machine.daemon();
            if (daemon == null || daemon.life().isStopped()) {
                continue;
            }
            var status = statuses.computeIfAbsent(daemon, SimulatedVerdict::new);
            if (looks) {
                status.lookAgain();
            }
            require(lasting.isEmpty() || status.verdict().level() != Assessment.Level.OK,
                    () -> machine + " says OK, although for 10 s " + String.join(", and ", lasting));
        }
    }

    /** Of a service whose agent lies, no node can know the truth. */
    private static List<String> wrongs(World world) {
        var found = new ArrayList<String>();
        if (world.machines().stream().noneMatch(HealsInTime::isDc)) {
            found.add("no node is the DC");
        }
        if (world.machines().stream().noneMatch(machine -> machine.behaviour().hasLied())) {
            var state = world.log().newest();
            state.configuration().instances().stream().filter(primitive -> !primitive.isFenceDevice())
                    .map(primitive -> primitive.id().resource())
                    .filter(id -> !isServed(world, id) && !EverythingRuns.isStopped(state, id))
                    .forEach(id -> found.add(id + " is down"));
        }
        return found;
    }

    private static boolean isServed(World world, ResourceId id) {
        boolean needsPromotion = world.claim(id) == Claim.PROMOTE;
        return world.machines().stream().map(Machine::services).anyMatch(
                services -> services.owned().containsKey(id) || (!needsPromotion && services.isActive(id)));
    }
}
