package org.quorate.api;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.quorate.api.http.HttpRequest;
import org.quorate.api.http.Reply;
import org.quorate.api.http.Response;

/** The files of the page. They are in the jar, and hold nothing of the cluster. */
final class PageFiles {

    private static final Pattern NAME = Pattern.compile("/([a-z]+\\.([a-z]+))");
    private static final Map<String, String> TYPES = Map.of("html", "text/html", "js", "text/javascript",
            "css", "text/css", "svg", "image/svg+xml");

    private PageFiles() {}

    static Response answer(HttpRequest request) {
        var name = NAME.matcher(request.path().equals("/") ? "/index.html" : request.path());
        if (!List.of("GET", "HEAD").contains(request.method())) {
            return Response.text(Reply.WRONG_METHOD, "only GET and HEAD are answered");
        }
        if (name.matches() && TYPES.containsKey(name.group(2))) {
            try (var file = PageFiles.class.getResourceAsStream("page/" + name.group(1))) {
                if (file != null) {
                    return new Response(Reply.OK, TYPES.get(name.group(2)) + "; charset=utf-8",
                            file.readAllBytes(), List.of());
                }
            } catch (IOException e) {
                return Response.text(Reply.FAULT, "the page cannot be read; restart the daemon");
            }
        }
        return Response.text(Reply.NOT_FOUND, "there is no such page");
    }
}
