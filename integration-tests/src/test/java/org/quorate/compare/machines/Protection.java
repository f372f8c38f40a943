package org.quorate.compare.machines;

/** What ends a silent machine's ownership of the disk. */
enum Protection {

    WATCHDOG("watchdog"), DEVICE("fence device");

    /** The lab decides when a machine boots again, so that the boot does not slow the takeover down. */
    static final String DEVICE_CONFIGURATION = """
            primitive power stonith:fence_lab params pcmk_host_list="n1 n2"
            property stonith-action=off
            """;

    private final String title;

    Protection(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
