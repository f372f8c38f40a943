package org.quorate.policy.fencing;

import java.util.List;
import java.util.Set;
import org.quorate.policy.cluster.Cluster;
import org.quorate.policy.cluster.Node;
import org.quorate.policy.cluster.Primitive;
import org.quorate.policy.cluster.ScheduledResource.Flag;
import org.quorate.policy.cluster.Task;
import org.quorate.policy.faults.FenceActions;
import org.quorate.policy.faults.FenceMarks;
import org.quorate.policy.operation.Digests;
import org.quorate.policy.operation.OperationSettings;
import org.quorate.state.work.Reason;

/** Unfences nodes again when the parameters of their unfencing devices have changed. */
final class ChangedDevices {

    /** A change of only these is no reason. */
    private static final Set<String> PRIVATE = Set.of("passwd", "password", "user");

    private ChangedDevices() {}

    static void unfence(Cluster cluster) {
        if (!cluster.isUnfencingUsed()) {
            return;
        }
        var devices = cluster.primitives().stream().filter(ChangedDevices::unfences).toList();
        for (var node : cluster.nodes()) {
            var key = Task.FENCE + "-" + node.name() + "-" + FenceActions.ON;
            cluster.actions().find(key, node).ifPresent(unfence -> {
                if (FenceMarks.canFence(cluster, node)) {
                    changed(cluster, devices, node).forEach(device -> unfence.require(
                            Reason.of(Reason.Kind.CHANGED, "node", node.name(), "resource", device.id())));
                }
            });
        }
    }

    private static boolean unfences(Primitive primitive) {
        return primitive.is(Flag.FENCE_DEVICE) && (primitive.is(Flag.NEEDS_UNFENCING)
                || primitive.meta("provides").filter(word -> word.equals("unfencing")).isPresent());
    }

    /** The node carries the digests of the devices that unfenced it as {@code id:agent:digest,}. */
    private static List<Primitive> changed(Cluster cluster, List<Primitive> devices, Node node) {
        var all = node.attribute("#digests-all").orElse("");
        if (all.isEmpty()) {
            return List.of();
        }
        var secure = node.attribute("#digests-secure").orElse("");
        var digests = new Digests(new OperationSettings(cluster));
        return devices.stream().filter(device -> {
            var name = device.id() + ":" + device.agentType() + ":";
            return !all.contains(name + digests.ofDevice(device, node, Set.of()))
                    && !secure.contains(name + digests.ofDevice(device, node, PRIVATE));
        }).toList();
    }
}
