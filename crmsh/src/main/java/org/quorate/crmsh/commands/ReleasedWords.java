package org.quorate.crmsh.commands;

import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The commands and aliases of the first release, by level. A prefix that was unique in that release keeps its
 * meaning when new commands are added, because scripts rely on it.
 */
final class ReleasedWords {

    private static final Map<String, Set<String>> BY_LEVEL = Map.of(
            "", words("cluster configure node resource status st verify simulate demo"), "cluster",
            words("start stop restart status wait wait_for_startup add remove replace"), "node",
            words("list show standby online maintenance ready confirm-dead attribute status-attr"),
            "resource",
            words("status list show locate start stop restart move migrate clear unmigrate unmove unban"
                    + " cleanup refresh reprobe why manage unmanage maintenance meta param"),
            "configure",
            words("node primitive resource rsc_template group clone ms master bundle tag location colocation"
                    + " collocation order rsc_ticket fencing_topology property rsc_defaults op_defaults xml"
                    + " user role acl_target acl_group alert monitor show edit delete rm unset load save"
                    + " verify commit diff refresh modgroup rename"));

    private ReleasedWords() {}

    private static Set<String> words(String text) {
        return Arrays.stream(text.split(" ")).collect(Collectors.toUnmodifiableSet());
    }

    static Set<String> of(String level) {
        return BY_LEVEL.getOrDefault(level, Set.of());
    }

    static Set<String> levels() {
        return BY_LEVEL.keySet();
    }
}
