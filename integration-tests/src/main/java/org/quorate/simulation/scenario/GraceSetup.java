package org.quorate.simulation.scenario;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import org.quorate.membership.NodeName;
import org.quorate.model.NvSet;
import org.quorate.model.edit.ConfigurationEdit;
import org.quorate.model.edit.ConfigurationEdit.Section;

/**
 * What decides the terms in a cluster, besides its {@link FencingSetup}.
 *
 * @param watchdogs the nodes that have a watchdog
 * @param virtual the nodes whose watchdog stands still while their daemon is stopped, as under a hypervisor
 * @param unpausing the nodes that cannot pause a resource
 * @param options the edits that set {@code grace}, {@code on-lease-loss} and {@code quorum-grace}
 */
public record GraceSetup(Release release, SortedSet<NodeName> watchdogs, SortedSet<NodeName> virtual,
        SortedSet<NodeName> unpausing,
        List<ConfigurationEdit> options) {

    /** The release that the nodes run at first. */
    public enum Release {
        LAST, NEWEST
    }

    /** A new cluster at its defaults. */
    public static final GraceSetup DEFAULT = new GraceSetup(Release.NEWEST, Collections.emptySortedSet(),
            Collections.emptySortedSet(), List.of());
    public GraceSetup {
        watchdogs = Collections.unmodifiableSortedSet(new TreeSet<>(watchdogs));
        unpausing = Collections.unmodifiableSortedSet(new TreeSet<>(unpausing));
        virtual = Collections.unmodifiableSortedSet(new TreeSet<>(virtual));
        options = List.copyOf(options);
    }

    /** For physical machines. */
    public GraceSetup(Release release, SortedSet<NodeName> watchdogs, SortedSet<NodeName> unpausing,
            List<ConfigurationEdit> options) {
        this(release, watchdogs, Collections.emptySortedSet(), unpausing, options);
    }

    public GraceSetup onVirtualMachines() {
        return new GraceSetup(release, watchdogs, watchdogs, unpausing, options);
    }

    public static ConfigurationEdit defaultGrace(long millis) {
        return new ConfigurationEdit.SetValues(Section.RSC_DEFAULTS,
                NvSet.of(Map.of("grace", millis + "ms")));
    }

    public static ConfigurationEdit quorumGrace(long millis) {
        return property("quorum-grace", millis + "ms");
    }

    public static ConfigurationEdit property(String name, String value) {
        return new ConfigurationEdit.SetValues(Section.PROPERTIES, NvSet.of(Map.of(name, value)));
    }

    public GraceSetup with(ConfigurationEdit option) {
        var more = new ArrayList<>(options);
        more.add(option);
        return new GraceSetup(release, watchdogs, virtual, unpausing, more);
    }

    public boolean hasWatchdog(NodeName node) {
        return watchdogs.contains(node);
    }

    public boolean canPause(NodeName node) {
        return !unpausing.contains(node);
    }

    /** The time that the cluster has to recover after the faults. A takeover may wait for a watchdog. */
    Duration rest() {
        return Duration.ofSeconds(watchdogs.isEmpty() ? 25 : 35);
    }
}
