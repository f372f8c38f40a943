package org.quorate.metrics;

import java.util.List;
import java.util.ArrayList;
import java.nio.charset.StandardCharsets;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.quorate.model.Score;
import org.quorate.model.text.Printable;

/** Writes metrics in Prometheus' text format, version 0.0.4. */
final class Exposition {

    /**
     * The text is kept in pieces of this size. One growing array would cost a small heap full collections.
     */
    private static final int PIECE = 16 << 10;

    private final List<byte[]> pieces = new ArrayList<>();
    private final StringBuilder text = new StringBuilder();
    private String family = "";

    /** Begins a metric. Its samples follow. */
    Exposition family(String name, String type, String help) {
        family = name;
        text.append("# HELP ").append(name).append(' ').append(help).append("\n# TYPE ").append(name)
                .append(' ').append(type).append('\n');
        return this;
    }

    Exposition gauge(String name, String help) {
        return family(name, "gauge", help);
    }

    /** @param labels names and values, in turn */
    void sample(long value, String... labels) {
        labelled(labels).append(value).append('\n');
    }

    void seconds(Duration value, String... labels) {
        labelled(labels).append(value.toMillis() / 1000.0).append('\n');
    }

    void infinite(Score score, String... labels) {
        labelled(labels)
                .append(score.isMinusInfinite() ? "-Inf" : score.isInfinite() ? "+Inf" : score.value())
                .append('\n');
    }

    static long bit(boolean value) {
        return value ? 1 : 0;
    }

    /** One sample for each state, which goes into a last label. */
    void states(List<String> states, List<Boolean> values, String... labels) {
        var shared = labels(new StringBuilder(family), labels).append(",status=\"").toString();
        for (int i = 0; i < states.size(); i++) {
            line().append(shared).append(states.get(i)).append(values.get(i) ? "\"} 1\n" : "\"} 0\n");
        }
    }

    private StringBuilder labelled(String... labels) {
        return labels(line().append(family), labels).append(labels.length == 0 ? " " : "} ");
    }

    private static StringBuilder labels(StringBuilder line, String... labels) {
        for (int i = 0; i < labels.length; i += 2) {
            line.append(i == 0 ? '{' : ',').append(labels[i]).append("=\"")
                    .append(Printable.text(labels[i + 1]).replace("\\", "\\\\").replace("\"", "\\\"")
                            .replace("\n", "\\n"))
                    .append('"');
        }
        return line;
    }

    private StringBuilder line() {
        if (text.length() > PIECE) {
            endPiece();
        }
        return text;
    }

    private void endPiece() {
        pieces.add(text.toString().getBytes(StandardCharsets.UTF_8));
        text.setLength(0);
    }

    @SuppressWarnings("ByteBufferBackingArray") // It is allocated here, and full.
    byte[] bytes() {
        endPiece();
        var all = ByteBuffer.allocate(pieces.stream().mapToInt(piece -> piece.length).sum());
        pieces.forEach(all::put);
        return all.array();
    }
}
