package org.quorate.crmsh.history;

import java.io.IOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.quorate.codec.CodecException;
import org.quorate.codec.EventQuery;
import org.quorate.codec.HistoryReplies.PastEvents;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.crmsh.client.Api;
import org.quorate.crmsh.client.CallResult;
import org.quorate.model.Problem;

/** Answers history queries from a saved report instead of a daemon. */
public record SavedReport(SortedMap<String, String> files) implements Api {

    public static final String DESCRIPTION = "description.txt";

    public static SavedReport read(Path path) throws IOException {
        boolean isOtherFolder = Files.isDirectory(path) && !Files.exists(path.resolve(DESCRIPTION));
        var files = isOtherFolder ? new TreeMap<String, String>() : ReportArchive.read(path);
        if (!files.containsKey(DESCRIPTION)) {
            throw new IOException("it has no " + DESCRIPTION);
        }
        return new SavedReport(files);
    }

    /** The file that holds the reply to a call, such as {@code api/history-cib-index-12.json}. */
    public static String fileOf(String pathAndQuery) {
        return "api/" + pathAndQuery.substring("/v1/".length()).replaceAll("\\W", "-") + ".json";
    }

    @Override
    public CallResult get(String pathAndQuery, Duration limit) {
        var parts = pathAndQuery.split("[?&]", -1);
        boolean isOfEvents = parts[0].endsWith("/events") || parts[0].endsWith("/incidents");
        var name = fileOf(isOfEvents ? "/v1/history/events" : pathAndQuery);
        var text = files.get(name);
        if (text == null) {
            return refused("the report does not hold this (" + name + ")");
        }
        try {
            var saved = JsonAt.root(Json.read(text.getBytes(StandardCharsets.UTF_8)));
            if (!isOfEvents) {
                return new CallResult.Done(saved);
            }
            var query = new EventQuery(
                    (_, reader) -> saved.as(PastEvents.class).events().forEach(reader),
                    query(parts));
            Record answer = parts[0].endsWith("/events") ? query.events() : query.incidents();
            return new CallResult.Done(JsonAt.root(Json.mapped(answer)));
        } catch (CodecException e) {
            return refused(name + " in the report is damaged: " + e.getMessage());
        }
    }

    private static Map<String, List<String>> query(String[] parts) {
        var query = new HashMap<String, List<String>>();
        Stream.of(parts).skip(1).map(pair -> pair.split("=", 2)).filter(pair -> pair.length == 2)
                .forEach(pair -> query.computeIfAbsent(pair[0], _ -> new ArrayList<>())
                        .add(URLDecoder.decode(pair[1], StandardCharsets.UTF_8)));
        return query;
    }

    @Override
    public CallResult post(String path, Json body, Duration limit) {
        return refused("a report cannot be changed");
    }

    private static CallResult refused(String why) {
        return new CallResult.Refused(404, List.of(new Problem("", why)));
    }

    @Override
    public void close() {
        // All files are in memory.
    }
}
