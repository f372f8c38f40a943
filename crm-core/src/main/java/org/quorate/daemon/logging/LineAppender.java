package org.quorate.daemon.logging;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.function.Consumer;
import org.apache.logging.log4j.core.LogEvent;
import org.apache.logging.log4j.core.appender.AbstractAppender;
import org.apache.logging.log4j.core.config.Property;
import org.apache.logging.log4j.core.pattern.ThrowablePatternConverter;

/**
 * Writes each event as one line, and its stack trace. Log4j's appenders take a lock, for which a real-time
 * thread would wait while its holder has no processor.
 */
final class LineAppender extends AbstractAppender {

    private static final DateTimeFormatter TIME = DateTimeFormatter
            .ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSXXX", Locale.ROOT).withZone(ZoneId.systemDefault());
    private static final int LEVEL_COLUMNS = 6;

    private final Consumer<byte[]> lines;

    /** @param lines must be thread-safe */
    LineAppender(Consumer<byte[]> lines) {
        super("lines", null, null, true, Property.EMPTY_ARRAY);
        this.lines = lines;
    }

    @Override
    public void append(LogEvent event) {
        var level = event.getLevel().name();
        var logger = event.getLoggerName();
        var text = new StringBuilder().append(TIME.format(Instant.ofEpochMilli(event.getTimeMillis())))
                .append(' ')
                .append(level).append(" ".repeat(Math.max(1, LEVEL_COLUMNS - level.length())))
                .append(logger.substring(logger.lastIndexOf('.') + 1)).append(": ")
                .append(event.getMessage().getFormattedMessage()).append('\n');
        if (event.getThrown() != null) {
            ThrowablePatternConverter.newInstance(null, new String[0]).format(event, text);
        }
        lines.accept(text.toString().getBytes(StandardCharsets.UTF_8));
    }
}
