package org.quorate.agent.trial;

/** The exit code convention of an agent. */
public enum Contract {

    /** OCF 1.1, section 4.5; 190 is Pacemaker's. */
    OCF("monitor", 7),
    /** LSB core 5.0, "Init Script Actions". 1 and 2 mean that the service died and left a file behind. */
    LSB("status", 3);

    private final String look;
    private final int stopped;

    Contract(String look, int stopped) {
        this.look = look;
        this.stopped = stopped;
    }

    /** The action that reports whether the resource runs. */
    String monitorAction() {
        return look;
    }

    /** The exit code for a cleanly stopped resource. */
    int stopped() {
        return stopped;
    }

    boolean isDown(int status) {
        return status == stopped || (this == LSB && (status == 1 || status == 2));
    }

    boolean isUp(int status) {
        return status == 0 || (this == OCF && status == 190);
    }
}
