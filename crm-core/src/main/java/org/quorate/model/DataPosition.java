package org.quorate.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The transactions that a copy of replicated data holds (docs/operate/replication.md). */
public final class DataPosition {

    /** The prefix of the node attribute that holds a resource's data position. */
    public static final String ATTRIBUTE = "data-position-";
    /** The position of a copy without any transactions. */
    public static final DataPosition NOTHING = new DataPosition();

    private static final int MOST_CHARACTERS = 8192;
    private static final Pattern COUNTER = Pattern.compile("(?:(\\d{1,10})-\\d{1,10}-)?(\\d{1,15})");
    private static final Pattern RANGE = Pattern.compile("(\\d{1,15})(?:-(\\d{1,15}))?");
    private static final Pattern SOURCE = Pattern.compile("[0-9a-f-]{36}");
    private static final Pattern TAG = Pattern.compile("[a-z_]\\w{0,31}");

    /** An inclusive range of transaction numbers. */
    private record Span(long first, long last) {

        long sharedWith(Span other) {
            return Math.max(0, Math.min(last, other.last) - Math.max(first, other.first) + 1);
        }
    }

    /** The transaction ranges of each source, sorted and without overlap. */
    private final SortedMap<String, List<Span>> spans = new TreeMap<>();

    private DataPosition() {}

    /** Parses a MariaDB GTID position, a MySQL GTID set or a number; empty for any other text. */
    public static Optional<DataPosition> parse(String text) {
        var position = new DataPosition();
        return text.length() <= MOST_CHARACTERS
                && Stream.of(text.toLowerCase(Locale.ROOT).split(",", -1)).map(String::strip)
                        .allMatch(position::read)
                                ? Optional.of(position)
                                : Optional.empty();
    }

    private boolean read(String part) {
        var counter = COUNTER.matcher(part);
        if (counter.matches()) {
            return add(Objects.requireNonNullElse(counter.group(1), ""),
                    new Span(1, Long.parseLong(counter.group(2))));
        }
        var words = List.of(part.split(":", -1));
        var source = words.getFirst();
        for (var word : words.subList(1, words.size())) {
            var range = RANGE.matcher(word);
            if (TAG.matcher(word).matches()) {
                source = words.getFirst() + ":" + word;
            } else if (!range.matches() || !add(source, new Span(Long.parseLong(range.group(1)),
                    Long.parseLong(Objects.requireNonNullElse(range.group(2), range.group(1)))))) {
                return false;
            }
        }
        return words.size() > 1 && SOURCE.matcher(words.getFirst()).matches();
    }

    private boolean add(String source, Span span) {
        var known = spans.computeIfAbsent(source, _ -> new ArrayList<>());
        return span.first() <= span.last() + 1 && (known.isEmpty() || known.getLast().last() < span.first())
                && known.add(span);
    }

    /** How many transactions the other holds that this one does not. */
    public long missingFrom(DataPosition other) {
        long lacking = 0;
        for (var source : other.spans.entrySet()) {
            var own = spans.getOrDefault(source.getKey(), List.of());
            for (var span : source.getValue()) {
                lacking += span.last() - span.first() + 1 - own.stream().mapToLong(span::sharedWith).sum();
            }
        }
        return lacking;
    }
}
