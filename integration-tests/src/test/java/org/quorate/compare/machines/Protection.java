package org.quorate.compare.machines;

import java.io.IOException;
import org.quorate.crmsh.demo.MysqlDrbd;
import org.quorate.crmsh.lab.LabPlan;

/** What ends a silent machine's ownership of the disk. */
enum Protection {

    WATCHDOG("watchdog"), DEVICE("fence device"),
    /** A pair with softdog, and SBD or a witness on the disk. The others have a third voter. */
    DISK("shared disk");

    /** The lab decides when a machine boots again, so that the boot does not slow the takeover down. */
    static final String DEVICE_CONFIGURATION = """
            primitive power stonith:fence_lab params pcmk_host_list="n1 n2"
            property stonith-action=off
            """;

    private final String title;

    Protection(String title) {
        this.title = title;
    }

    LabPlan plan() throws IOException {
        return this == DISK ? MysqlDrbd.pair() : MysqlDrbd.plan();
    }

    String title() {
        return title;
    }
}
