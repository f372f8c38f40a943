package org.quorate.daemon;

import java.time.Duration;
import java.util.Optional;
import org.quorate.daemon.settings.DaemonSettings;
import org.quorate.daemon.settings.VoterAddresses;
import org.quorate.executor.isolation.GuardedWatchdog;
import org.quorate.executor.isolation.Guardian;
import org.quorate.membership.Timings;
import org.quorate.model.Release;
import org.quorate.state.NodeStatus;
import org.quorate.state.WatchdogKind;
import org.quorate.state.ownership.FeatureLevel;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** What this node reports of itself when it joins. */
final class OwnTraits {

    /** These lines appear under the name Daemon in the daemon's log file. */
    private static final Logger LOG = LoggerFactory.getLogger(Daemon.class);

    private OwnTraits() {}

    static NodeStatus.Traits of(DaemonSettings settings, GuardedWatchdog watchdog, Guardian guardian,
            Timings atStart) {
        var own = settings.peers().get(settings.node());
        return new NodeStatus.Traits(own == null ? NodeStatus.Kind.NODE : VoterAddresses.kind(own.role()),
                isolation(watchdog.notice(), guardian, atStart), FeatureLevel.NEWEST, BootNames.read(),
                watchdog.notice().orElse(Duration.ZERO), Release.VERSION)
                .with(watchdog.notice().isPresent() ? settings.machine().watchdogKind() : WatchdogKind.PLAIN);
    }

    /** Without graces a watchdog counts only if it resets the machine within the isolation budget. */
    private static NodeStatus.Isolation isolation(Optional<Duration> takes, Guardian guardian,
            Timings atStart) {
        if (takes.isPresent() && atStart.suitsReset(takes.get())) {
            return NodeStatus.Isolation.WATCHDOG;
        }
        takes.ifPresent(late -> LOG.info("the watchdog may take {} ms; it is relied on once graces are on",
                late.toMillis()));
        return guardian.isRunning() ? NodeStatus.Isolation.GUARDIAN : NodeStatus.Isolation.NONE;
    }
}
