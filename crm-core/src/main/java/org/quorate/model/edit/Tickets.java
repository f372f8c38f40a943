package org.quorate.model.edit;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.quorate.model.Configuration;
import org.quorate.model.NvSet;
import org.quorate.model.Score;

/**
 * The ticket states of this site. They are stored as a set of cluster properties, so they survive the loss
 * of any node.
 */
public final class Tickets {

    private static final String SET = "tickets";
    private static final char SEPARATOR = '/';

    private Tickets() {}

    /** The attributes of each ticket: {@code granted}, {@code standby}, and those that booth sets. */
    public static SortedMap<String, SortedMap<String, String>> of(Configuration configuration) {
        var tickets = new TreeMap<String, SortedMap<String, String>>();
        configuration.properties().stream().filter(set -> set.id().equals(SET))
                .forEach(set -> set.values().forEach((name, value) -> {
                    int cut = name.lastIndexOf(SEPARATOR);
                    tickets.computeIfAbsent(name.substring(0, Math.max(0, cut)), _ -> new TreeMap<>())
                            .put(name.substring(cut + 1), value);
                }));
        return Collections.unmodifiableSortedMap(tickets);
    }

    /** Sets attributes of a ticket. */
    public static ConfigurationEdit set(String ticket, Map<String, String> values) {
        var named = new TreeMap<String, String>();
        values.forEach((name, value) -> named.put(ticket + SEPARATOR + name, value));
        return new ConfigurationEdit.SetValues(ConfigurationEdit.Section.PROPERTIES,
                new NvSet(SET, Score.ZERO, List.of(), named));
    }

    /** Removes attributes of a ticket. Each must exist. */
    public static ConfigurationEdit unset(String ticket, List<String> names) {
        return new ConfigurationEdit.UnsetValues(ConfigurationEdit.Section.PROPERTIES,
                names.stream().map(name -> ticket + SEPARATOR + name).toList());
    }
}
