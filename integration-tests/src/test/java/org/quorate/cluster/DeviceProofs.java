package org.quorate.cluster;

import org.quorate.codec.JsonAt;
import org.quorate.crmsh.demo.View;

/** A fence device can fence a node that loses its power only once it has called that node on. */
public final class DeviceProofs {

    private DeviceProofs() {}

    /** Waits until these devices run, and have called each member on. */
    public static void await(ClusterUnderTest test, String... devices) {
        for (var device : devices) {
            test.await(device + " has called each member on", ClusterUnderTest.RECOVERY, () -> {
                var status = test.status();
                return View.of(status).places().containsKey(device) && status.list("notes", JsonAt::text)
                        .stream().noneMatch(note -> note.startsWith("fence device " + device + " has not"));
            });
        }
    }
}
