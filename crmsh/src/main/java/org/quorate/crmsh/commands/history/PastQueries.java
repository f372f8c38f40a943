package org.quorate.crmsh.commands.history;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.commands.session.Refusal;
import org.quorate.crmsh.commands.session.Session;
import org.quorate.crmsh.history.TimeWords;
import org.quorate.display.StatusView;
import org.quorate.display.Viewport;
import org.quorate.language.Printer;
import org.quorate.language.TextDiff;
import org.quorate.model.Configuration;
import org.quorate.status.ClusterStatus;

/** Shared code of the history commands: calls to the daemon, and parsing of times and numbers. */
final class PastQueries {

    static final Duration LIMIT = Duration.ofSeconds(60);

    private PastQueries() {}

    /** Asks {@code /v1/history/CALL}. */
    static JsonAt get(Session session, String call) {
        if (session.isOnFile()) {
            throw Refusal.because("a CIB file or shadow CIB has no history; ask the live cluster");
        }
        return session.api().accept(session.api().tryGet("/v1/history/" + call, LIMIT));
    }

    static Configuration configuration(JsonAt reply) {
        return ConfigurationJson.ofReply(reply);
    }

    static String print(Session session, Configuration configuration) {
        return new Printer(session.agents()).print(configuration, Printer.Arrangement.SORTED);
    }

    /** The page of {@code crm status}, without colours. */
    static String status(JsonAt status) {
        return new StatusView(Viewport.PLAIN)
                .render(status.as(ClusterStatus.class));
    }

    static Instant time(String word) {
        return TimeWords.local().parse(word).orElseThrow(
                () -> Refusal.usage("'" + word + "' is not a time; write " + TimeWords.FORMS));
    }

    static long number(String word, String what) {
        if (!word.matches("\\d{1,18}")) {
            throw Refusal.usage("'" + word + "' is not the number of " + what);
        }
        return Long.parseLong(word);
    }

    static Pattern pattern(String regex) {
        try {
            return Pattern.compile(regex);
        } catch (PatternSyntaxException e) {
            throw Refusal.usage("'" + regex + "' is not a regular expression: " + e.getDescription());
        }
    }

    /** {@code &name=value} for each value. */
    static String query(String name, List<String> values) {
        return values.stream()
                .map(value -> "&" + name + "=" + URLEncoder.encode(value, StandardCharsets.UTF_8))
                .collect(Collectors.joining());
    }

    static List<String> diff(Session session, Configuration before, Configuration after) {
        return TextDiff.objects(new Printer(session.agents()), before, after);
    }
}
