package org.quorate.daemon.notices;

import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.codec.CodecException;
import org.quorate.codec.Json;
import org.quorate.codec.JsonAt;
import org.quorate.daemon.requests.CloudCalls;
import org.quorate.model.text.Printable;
import org.quorate.notice.Notice;

/** The scheduled events of Azure's metadata service. Not thread-safe. */
final class AzureNotices implements AutoCloseable {

    private static final String INSTANCE = "/metadata/instance?api-version=2019-08-01";
    private static final String EVENTS = "/metadata/scheduledevents?api-version=2020-07-01";
    private static final Set<String> PASSING = Set.of("Freeze", "Reboot", "Redeploy");
    /** The machine does not return from these, so they are never hurried. */
    private static final Set<String> FINAL = Set.of("Preempt", "Terminate");

    private final URI service;
    private final CloudCalls calls = new CloudCalls(Optional.empty(), Optional.empty());
    /** Azure's name of this machine, which need not be its host name. */
    private String machine = "";

    AzureNotices(URI service) {
        this.service = service;
    }

    List<Notice> read() throws IOException {
        try {
            if (machine.isEmpty()) {
                machine = get(INSTANCE).field("compute").text("name");
            }
            return of(get(EVENTS), machine);
        } catch (CodecException e) {
            throw new IOException(fault("answers in an unknown form"), e);
        }
    }

    /** A machine also sees the events of its neighbours. */
    static List<Notice> of(JsonAt document, String machine) {
        var notices = new ArrayList<Notice>();
        for (var event : document.field("Events").items()) {
            var machines = event.list("Resources", JsonAt::text);
            var type = event.text("EventType");
            if (machines.stream().anyMatch(machine::equalsIgnoreCase)
                    && (PASSING.contains(type) || FINAL.contains(type))) {
                boolean hasBegun = !event.text("EventStatus").equals("Scheduled");
                notices.add(new Notice(event.text("EventId"),
                        kind(type),
                        Duration.ofSeconds(
                                Math.clamp(event.whole("DurationInSeconds", 0), 0, Integer.MAX_VALUE)),
                        notBefore(event), hasBegun,
                        !hasBegun && machines.size() == 1 && PASSING.contains(type)));
            }
        }
        return notices;
    }

    private static Notice.Kind kind(String type) {
        return switch (type) {
            case "Freeze" -> Notice.Kind.FREEZE;
            case "Reboot" -> Notice.Kind.REBOOT;
            default -> Notice.Kind.REMOVAL;
        };
    }

    /** It is empty once the event has begun. An event without a readable time may begin at any moment. */
    private static Instant notBefore(JsonAt event) {
        try {
            return DateTimeFormatter.RFC_1123_DATE_TIME.parse(event.text("NotBefore", ""), Instant::from);
        } catch (DateTimeParseException _) {
            return Instant.EPOCH;
        }
    }

    void approve(Notice notice) throws IOException {
        send("POST", EVENTS, Json.object().put("StartRequests",
                Json.list(List.of(notice), one -> Json.object().put("EventId", one.id()).done())).done()
                .line());
    }

    private JsonAt get(String path) throws IOException {
        return JsonAt.root(Json.read(send("GET", path, "").getBytes(StandardCharsets.UTF_8)));
    }

    private String send(String method, String path, String body) throws IOException {
        HttpResponse<String> response;
        try {
            response = calls.send(new CloudCalls.Request(method, service.resolve(path),
                    new TreeMap<>(Map.of("metadata", "true")), body));
        } catch (IOException e) {
            throw new IOException(fault(String.valueOf(e.getMessage())), e);
        }
        if (response.statusCode() != HttpURLConnection.HTTP_OK) {
            throw new IOException(fault("answers with status " + response.statusCode()));
        }
        return response.body();
    }

    private String fault(String what) {
        return "the metadata service at " + service + " " + Printable.line(what);
    }

    @Override
    public void close() {
        calls.close();
    }
}
