package org.quorate.faults;

import java.util.ArrayList;
import java.util.List;

/**
 * A resource of a round.
 *
 * @param home the node that it prefers
 */
record StormService(String name, Kind kind, Manner manner, String home) {

    /** What docs/operate/timing.md promises for it when its node is silent. */
    enum Kind {

        /** Is paused after the lease, and resumes unless another node has taken it. */
        PAUSED,
        /** Is stopped after the lease. */
        STOPPED,
        /** Is removed after the lease, and put back unless another node has taken it. */
        ADDRESS,
        /** Is left alone until its node is fenced. */
        DATA,
        /**
         * Ran before the cluster had it. It is killed if its node has taken its processes in, and else needs
         * fencing, so only an overlap counts against it.
         */
        FOUND,
        /** An address that may be on both sides of a cut. */
        AT_LEAST_ONE,
        /** An address that leaves a node of Galera without Galera's own quorum, which no judge sees. */
        OF_GALERA;

        /** Whether another node takes it over after a wait, without fencing. */
        boolean isLeased() {
            return this == PAUSED || this == STOPPED || this == ADDRESS || this == OF_GALERA;
        }
    }

    /** How {@code canary.pl} runs. */
    enum Manner {

        PLAIN, WORKERS, LOGIN, LATE_LOGIN, STRAY,
        /** It is plain, and {@code boot.sh} installs an init script or a unit of the service's name. */
        SCRIPT, UNIT;

        static Manner of(int number) {
            if (number % 35 == 15) {
                return LATE_LOGIN;
            }
            return number % 25 == 0 ? LOGIN : number % 10 == 0 ? WORKERS : PLAIN;
        }
    }

    /** What {@code database.pl} traces: DRBD's primary role, and MariaDB's process. */
    static final List<StormService> OF_A_DATABASE = List.of(
            new StormService("primary", Kind.DATA, Manner.PLAIN, "n1"),
            new StormService("database", Kind.DATA, Manner.PLAIN, "n1"));
    /** The example's group. Its move moves both. */
    static final String DATABASE_GROUP = "service";

    /** One of each kind and manner comes first. */
    static List<StormService> of(StormShape shape, int count) {
        var all = new ArrayList<>(List.of(new StormService("web", Kind.PAUSED, Manner.PLAIN, "n1"),
                new StormService("address", Kind.ADDRESS, Manner.PLAIN, "n1"),
                new StormService("job", Kind.STOPPED, Manner.PLAIN, "n1"),
                new StormService("other", Kind.PAUSED, Manner.PLAIN, "n2"),
                new StormService("gateway", Kind.AT_LEAST_ONE, Manner.PLAIN, "n1"),
                new StormService("login", Kind.PAUSED, Manner.LOGIN, "n1"),
                new StormService("workers", Kind.PAUSED, Manner.WORKERS, "n1")));
        if (shape.canFence()) {
            all.add(new StormService("data", Kind.DATA, Manner.PLAIN, "n1"));
        }
        for (int number = all.size() + 1; number <= count; number++) {
            all.add(new StormService("s" + number, number % 3 == 0 ? Kind.STOPPED : Kind.PAUSED,
                    Manner.of(number),
                    "n1"));
        }
        return List.copyOf(all.subList(0, count));
    }

    /** Its lines for {@code crm configure}. It leaves a sign in that file every {@code tickMs}. */
    String definition(StormShape shape, String folder, String file, int tickMs) {
        var canary = "ocf:quorate:anything params binfile=/usr/bin/perl cmdline_options=\"" + folder
                + "/canary.pl " + folder + "/" + file + " " + name + " " + tickMs + " " + manner + "\"";
        return "primitive " + name + " " + switch (kind) {
            case PAUSED -> canary;
            case STOPPED -> canary + " meta on-lease-loss=stop";
            case FOUND -> (manner == Manner.UNIT ? "systemd:" : "lsb:") + name + " meta isolation=kill";
            // The host may be a virtual machine, whose watchdog counts only if the operator says so.
            case DATA -> canary + " meta isolation=" + (shape.witness().isPresent() ? "watchdog" : "fence");
            case ADDRESS, OF_GALERA -> "ocf:quorate:IPaddr params ip=" + ip();
            case AT_LEAST_ONE -> "ocf:quorate:IPaddr params ip=" + ip() + " meta exclusivity=at-least-one";
        } + " op monitor interval=10s\nlocation " + name + "-home " + name + " 100: " + home + "\n";
    }

    /** Empty unless it is an address. */
    String ip() {
        return switch (kind) {
            case ADDRESS, OF_GALERA -> "10.77.0.100";
            case AT_LEAST_ONE -> "10.77.0.101";
            case PAUSED, STOPPED, DATA, FOUND -> "";
        };
    }
}
