package org.quorate.daemon.settings;

import java.nio.file.Path;
import java.util.Optional;
import org.quorate.executor.isolation.WatchdogDevice;
import org.quorate.executor.isolation.WatchdogDrivers;
import org.quorate.executor.linux.HostMachine;
import org.quorate.state.WatchdogKind;

/**
 * What the setting {@code watchdog} means on this machine.
 *
 * @param device empty for none
 */
public record WatchdogSetting(Optional<WatchdogDevice> device, WatchdogKind kind) {

    public static final WatchdogSetting NONE = new WatchdogSetting(Optional.empty(), WatchdogKind.PLAIN);

    /** A busy hypervisor lets its guests stand still for a second or two, which must not reset them. */
    private static final int PATIENT_SECONDS = 5;

    /**
     * Empty if the text is wrong. Only an installed node with a machine of its own has a default, because the
     * daemon of a test or a container must not reset its host.
     */
    static Optional<WatchdogSetting> here(Optional<String> text, boolean isInstalledNode) {
        boolean isVirtual = HostMachine.THIS.isVirtual();
        return text.isEmpty() && isInstalledNode && HostMachine.THIS.isOwn()
                ? Optional.of(unset(isVirtual, WatchdogDrivers.OF_THIS_MACHINE.leftRunningBySbd()))
                : parse(text.orElse("none"), isVirtual);
    }

    /** For {@code none}, {@code auto} or a device with its timeout; empty if the text is none of these. */
    static Optional<WatchdogSetting> parse(String text, boolean isVirtual) {
        var device = WatchdogDevice.parse(text, isVirtual ? PATIENT_SECONDS : 1);
        return Optional.of(new WatchdogSetting(device, isVirtual ? WatchdogKind.VIRTUAL : WatchdogKind.PLAIN))
                .filter(_ -> device.isPresent() || text.equals("none"));
    }

    /**
     * For a node that has its machine to itself, and no such setting. On a virtual machine a watchdog would
     * let data fail over without proof, so there the guardian only feeds one that would otherwise reset it.
     *
     * @param leftBySbd a device that runs on when sbd stops
     */
    static WatchdogSetting unset(boolean isVirtual, Optional<Path> leftBySbd) {
        return isVirtual
                ? new WatchdogSetting(leftBySbd.map(path -> new WatchdogDevice(path, PATIENT_SECONDS)),
                        WatchdogKind.VIRTUAL)
                : new WatchdogSetting(WatchdogDevice.parse("auto", PATIENT_SECONDS), WatchdogKind.SPARE);
    }
}
