package org.quorate.api.http;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.quorate.model.text.Printable;

/**
 * A received request with its complete body.
 *
 * @param token from {@code Authorization: Bearer}; or empty
 */
public @SuppressWarnings("ArrayRecordComponent") // the body is read once and never compared
record HttpRequest(String method, String path, TreeMap<String, List<String>> query, byte[] body,
        String token, Patience patience) {

    /** Splits {@code /v1/why?resource=web}; throws IllegalArgumentException for a bad escape. */
    public static HttpRequest of(String method, String written, byte[] body, String token) {
        // A request may name the scheme and the host too (RFC 9112, 3.2.2).
        var target = written.replaceFirst("^https?://[^/]*", "");
        int mark = target.indexOf('?');
        var query = new TreeMap<String, List<String>>();
        if (mark >= 0) {
            for (var part : target.substring(mark + 1).split("&", -1)) {
                int equals = part.indexOf('=');
                var name = decoded(equals < 0 ? part : part.substring(0, equals));
                var value = equals < 0 ? "" : decoded(part.substring(equals + 1));
                query.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
            }
        }
        query.remove("");
        return new HttpRequest(method, decoded(mark < 0 ? target : target.substring(0, mark)), query, body,
                token, () -> false);
    }

    /** The same request, from a caller that may hang up. */
    public HttpRequest with(Patience limited) {
        return new HttpRequest(method, path, query, body, token, limited);
    }

    private static String decoded(String text) {
        var decoded = URLDecoder.decode(text, StandardCharsets.UTF_8);
        if (Printable.hasLostBytes(decoded)) {
            throw new IllegalArgumentException("an escape is not UTF-8");
        }
        return decoded;
    }
}
