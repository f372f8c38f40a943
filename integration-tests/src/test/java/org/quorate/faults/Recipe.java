package org.quorate.faults;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.faults.StormService.Kind;

/** The folders of config-examples that are tested with their real servers. Each has a script in servers. */
enum Recipe {

    SYSTEMD_WEB, POSTGRESQL, MARIADB, REDIS, GALERA, NFS_DRBD;

    static Optional<Recipe> named(String word) {
        return Stream.of(values()).filter(recipe -> recipe.toString().equals(word)).findFirst();
    }

    StormShape shape() {
        return this == NFS_DRBD ? StormShape.ARBITER : StormShape.THREE;
    }

    StormMachine machine() {
        return new StormMachine(0, 2, this == NFS_DRBD ? StormMachine.OF_A_DATABASE.traits() : List.of(),
                Optional.of(this));
    }

    /** What its nodes trace. The first is on the node that serves. */
    List<StormService> services() {
        return switch (this) {
            case SYSTEMD_WEB -> List.of(traced("address", Kind.ADDRESS), traced("server", Kind.STOPPED));
            case POSTGRESQL, MARIADB, REDIS ->
                List.of(traced("address", Kind.DATA), traced("server", Kind.DATA));
            case GALERA -> List.of(traced("address", Kind.OF_GALERA));
            case NFS_DRBD -> List.of(traced("primary", Kind.DATA));
        };
    }

    private static StormService traced(String name, Kind kind) {
        return new StormService(name, kind, StormService.Manner.PLAIN, "n1");
    }

    /** The resource whose move is a switchover. */
    String moved() {
        return switch (this) {
            case SYSTEMD_WEB -> "web";
            case POSTGRESQL, MARIADB, REDIS -> "db";
            case GALERA -> "db-ip";
            case NFS_DRBD -> "nfs";
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
