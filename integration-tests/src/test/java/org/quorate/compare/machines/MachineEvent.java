package org.quorate.compare.machines;

/** What happens to the machines. The power loss is last, so that nobody waits for that machine's return. */
enum MachineEvent {

    BLACKOUT("blackout of 3 s"), MAINTENANCE("maintenance, blackout of 10 s"), SHUTDOWN(
            "shutdown of all machines at once"), POWER_LOSS("power loss");

    private final String title;

    MachineEvent(String title) {
        this.title = title;
    }

    String title() {
        return title;
    }
}
