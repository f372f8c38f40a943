package org.quorate.api.hazards;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import org.quorate.model.AgentName;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Problem;
import org.quorate.model.Resource.Primitive;
import org.quorate.model.options.OptionCatalog;
import org.quorate.model.text.Durations;
import org.quorate.rules.EffectiveAttributes;
import org.quorate.state.ownership.Families;
import org.quorate.state.ownership.Graces;

/**
 * Checks graces against DRBD's fence-peer handler, which waits only so long for a silent peer to be fenced or
 * back. The default grace always passes, so that configurations of earlier releases stay valid.
 */
public final class DrbdGraces {

    private static final AgentName DRBD = AgentName.ocf("linbit", "drbd");
    /** The default of {@code --timeout} in crm-fence-peer.sh and crm-fence-peer.9.sh. */
    private static final Duration HANDLER_WAITS = Duration.ofSeconds(90);
    /** Without a device: enough for a stop, a watchdog's reset and the drift of clocks. */
    private static final Duration RESET = Duration.ofSeconds(15);

    private final Configuration configuration;
    private final EffectiveAttributes attributes;
    private final List<Primitive> disks;
    private final List<Primitive> devices;

    private DrbdGraces(Configuration configuration) {
        this.configuration = configuration;
        attributes = new EffectiveAttributes(configuration, Instant.EPOCH);
        disks = configuration.primitives().stream().filter(each -> each.agent().equals(DRBD)).toList();
        devices = configuration.primitives().stream().filter(Primitive::isFenceDevice).toList();
    }

    /** The graces that are too long, of a disk or of what must run with it. They share their terms. */
    public static List<Problem> problems(Configuration configuration) {
        var check = new DrbdGraces(configuration);
        return check.tooLong(check.withDisks());
    }

    /** Other graces that are too long. They delay the fencing of a node only while they run there. */
    public static List<Problem> warnings(Configuration configuration) {
        var check = new DrbdGraces(configuration);
        if (check.disks.isEmpty() || check.devices.isEmpty()) {
            return List.of();
        }
        var others = new ArrayList<>(configuration.primitives());
        others.removeAll(check.withDisks());
        return check.tooLong(others);
    }

    private List<Primitive> withDisks() {
        if (disks.isEmpty()) {
            return List.of();
        }
        var families = new Families(configuration);
        return disks.stream().flatMap(disk -> families.of(disk.id()).stream()).distinct()
                .flatMap(id -> configuration.primitive(id).stream()).toList();
    }

    /** Names only the longest, because a grace is often inherited by many. */
    private List<Problem> tooLong(List<Primitive> primitives) {
        var delay = delay();
        var fencing = fencing();
        var left = HANDLER_WAITS.minus(delay).minus(fencing);
        var most = left.compareTo(Graces.DEFAULT) > 0 ? left : Graces.DEFAULT;
        var after = devices.isEmpty()
                ? "a reset can take " + Durations.text(fencing)
                : "fencing can take " + Durations.text(fencing)
                        + (delay.isZero() ? "" : " and its delay " + Durations.text(delay));
        return primitives.stream().max(Comparator.comparing(attributes::grace))
                .filter(longest -> attributes.grace(longest).compareTo(most) > 0)
                .map(longest -> new Problem("primitive " + longest.id(), "grace="
                        + Durations.text(attributes.grace(longest))
                        + " is too long beside DRBD: its fence-peer handler"
                        + " waits " + Durations.text(HANDLER_WAITS) + " for a silent peer, and " + after
                        + "; use grace=" + Durations.text(most) + " or less"
                        + (devices.isEmpty() ? "" : ", or lower fencing-timeout")))
                .stream().toList();
    }

    /** The longest timeout of any device. */
    private Duration fencing() {
        var action = OptionCatalog.property(configuration, "fencing-action").equals("reboot")
                ? "reboot"
                : "off";
        return devices.stream()
                .map(device -> times(device, "pcmk_" + action + "_timeout").findFirst()
                        .orElseGet(() -> property("fencing-timeout")))
                .max(Duration::compareTo).orElse(RESET);
    }

    /** {@code pcmk_delay_max} also caps the base. */
    private Duration delay() {
        return devices.stream()
                .map(device -> times(device, "pcmk_delay_max").findFirst()
                        .or(() -> times(device, "pcmk_delay_base").max(Duration::compareTo))
                        .orElse(Duration.ZERO).plus(property("priority-fencing-delay")))
                .max(Duration::compareTo).orElse(Duration.ZERO);
    }

    /** The positive times in a parameter, which may have one for each node: {@code n1:5s;n2:0}. */
    private static Stream<Duration> times(Primitive device, String parameter) {
        return NvSet.unconditional(device.params(), parameter).stream()
                .flatMap(text -> Stream.of(text.replaceAll("[^;\\s]*[:=]", ";").split(";", -1)))
                .flatMap(time -> Durations.parse(time.strip()).stream()).filter(Duration::isPositive);
    }

    private Duration property(String name) {
        return Durations.parse(OptionCatalog.property(configuration, name)).orElse(Duration.ZERO);
    }
}
