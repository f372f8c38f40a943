package org.quorate.history;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Sums each incident up in one alert. If a service stays down, there is one alert for that, and one for its
 * return. Not thread-safe.
 */
public final class IncidentAlarm {

    /** An incident is told this long after it began, when its other events have come. */
    private static final Duration GATHERING = Duration.ofSeconds(2);
    /** A service that is down for this long is told without waiting for its return. */
    private static final Duration LASTING = Duration.ofSeconds(5);
    private static final int MOST_NAMED = 4;

    private final Map<Long, Incident> closed = new TreeMap<>();
    private final Incidents incidents = new Incidents(incident -> closed.put(incident.number(), incident));
    /** Whether the last alert of each incident said that a service is down. */
    private final Map<Long, Boolean> told = new HashMap<>();
    /** Since when an incident has differed from what was told of it. */
    private final Map<Long, Instant> untold = new HashMap<>();

    public void take(HistoryEvent event) {
        incidents.take(event);
    }

    /** Whether time alone may lead to an alert. */
    public boolean isWaiting() {
        return !untold.isEmpty();
    }

    /**
     * The alerts that are due, as variables for an agent, without the prefix.
     *
     * @param now of a clock that never steps
     */
    public List<Map<String, String>> due(Instant now) {
        var all = new TreeMap<>(closed);
        incidents.readUnfinished(incident -> all.put(incident.number(), incident));
        var events = new ArrayList<Map<String, String>>();
        all.forEach((number, incident) -> {
            boolean isDown = !outages(incident, Incident.End.NOT_YET).isEmpty();
            if (Boolean.valueOf(isDown).equals(told.get(number))) {
                untold.remove(number);
            } else if (!now.isBefore(
                    untold.computeIfAbsent(number, _ -> now).plus(isDown ? LASTING : GATHERING))) {
                events.add(event(incident));
                told.put(number, isDown);
                untold.remove(number);
            }
        });
        told.keySet().retainAll(all.keySet());
        untold.keySet().retainAll(all.keySet());
        closed.keySet().retainAll(untold.keySet());
        return events;
    }

    private static List<Incident.Outage> outages(Incident incident, Incident.End end) {
        return incident.outages().stream().filter(outage -> outage.end() == end).toList();
    }

    private static Map<String, String> event(Incident incident) {
        var down = outages(incident, Incident.End.NOT_YET);
        var back = outages(incident, Incident.End.RECOVERED);
        var parts = new ArrayList<>(List.of((incident.isDrill() ? "drill: " : "") + incident.headline()));
        if (!down.isEmpty()) {
            parts.add("STILL DOWN: " + some(down.stream().map(Incident.Outage::resource)));
        } else if (!back.isEmpty()) {
            parts.add("served again after " + String.format(Locale.ROOT, "%.1f s: ",
                    incident.outage().toMillis() / 1000.0)
                    + some(back.stream().map(outage -> outage.resource() + " on " + outage.node())));
        } else if (incident.outages().isEmpty()) {
            parts.add("no service went down");
        }
        parts.add("see crm history incident " + incident.number());
        return Map.of("kind", "incident", "node", incident.cause().node(), "rsc", incident.cause().resource(),
                "rc", down.isEmpty() ? "0" : "2", "task", incident.isDrill() ? "drill" : "", "desc",
                String.join("; ", parts));
    }

    private static String some(Stream<String> names) {
        var all = names.distinct().toList();
        return all.stream().limit(MOST_NAMED).collect(Collectors.joining(", "))
                + (all.size() > MOST_NAMED ? " and " + (all.size() - MOST_NAMED) + " more" : "");
    }
}
