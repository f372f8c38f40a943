package org.quorate.compare;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * Events that happen to one cluster, one after the other.
 *
 * @param takesTurns whether each product has the machine to itself
 */
record EventLane(ComparedService service, List<ComparedEvent> events, boolean takesTurns) {

    EventLane {
        events = List.copyOf(events);
    }

    EventLane(ComparedService service, List<ComparedEvent> events) {
        this(service, events, false);
    }

    String title(ComparedEvent event) {
        return service.title() + ": " + event.name();
    }

    /** Keeps the events whose title has all words of one of the comma-separated choices. */
    EventLane only(String choices) {
        return new EventLane(service, events.stream().filter(event -> {
            var title = words(title(event));
            return Stream.of(choices.split(",", -1)).anyMatch(choice -> title.containsAll(words(choice)));
        }).toList(), takesTurns);
    }

    private static List<String> words(String text) {
        return Stream.of(text.toLowerCase(Locale.ROOT).split("[\\s:;,]+", -1)).filter(word -> !word.isEmpty())
                .toList();
    }

    boolean loadsManyResources() {
        return events.stream().anyMatch(event -> event.name().equals(StartEvents.LOADING));
    }

    boolean stallsDisks() {
        return events.stream().anyMatch(event -> event.name().contains(EquipmentEvents.STALLS));
    }
}
