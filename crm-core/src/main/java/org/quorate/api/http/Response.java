package org.quorate.api.http;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An answer as it goes over the wire.
 *
 * @param fields further header lines
 */
public @SuppressWarnings("ArrayRecordComponent") // the body is written once and never compared
record Response(int status, String type, byte[] body, List<String> fields) {

    public static Response text(int status, String line) {
        return new Response(status, "text/plain; charset=utf-8",
                (line + "\n").getBytes(StandardCharsets.UTF_8), List.of());
    }

    public static Response of(Reply reply) {
        var json = reply.body().bytes();
        var body = Arrays.copyOf(json, json.length + 1);
        body[json.length] = '\n';
        return new Response(reply.status(), "application/json", body, List.of());
    }

    public Response with(List<String> more) {
        return new Response(status, type, body, Stream.concat(fields.stream(), more.stream()).toList());
    }

    /** The status line and the header, which ends the connection if the fields say so. */
    public String head() {
        return "HTTP/1.1 " + status + " " + Reply.phrase(status) + "\r\nContent-Type: " + type
                + "\r\nContent-Length: " + body.length + "\r\n"
                + fields.stream().map(field -> field + "\r\n").collect(Collectors.joining()) + "\r\n";
    }

    public Response last() {
        return isLast() ? this : with(List.of("Connection: close"));
    }

    boolean isLast() {
        return fields.contains("Connection: close");
    }
}
