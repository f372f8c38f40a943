package org.quorate.api.http;

import java.util.List;
import org.quorate.codec.ChangeReplies;
import org.quorate.codec.ConfigurationJson;
import org.quorate.codec.Json;
import org.quorate.model.Configuration;
import org.quorate.model.Problem;

/** An answer: the HTTP status and the body. */
public record Reply(int status, Json.Obj body) {

    public static final int OK = 200;
    public static final int MALFORMED = 400;
    public static final int UNAUTHORIZED = 401;
    public static final int FORBIDDEN = 403;
    public static final int NOT_FOUND = 404;
    public static final int WRONG_METHOD = 405;
    public static final int CONFLICT = 409;
    public static final int TOO_LARGE = 413;
    public static final int INVALID = 422;
    public static final int FAULT = 500;
    public static final int UNAVAILABLE = 503;
    public static final int UNSURE = 504;

    /** A record of a reply, after the version of the API. */
    public static Reply ok(Record reply) {
        return new Reply(OK, body(reply));
    }

    /** A configuration, in the form in which it is stored, beside the fields of a record. */
    public static Reply ok(Record beside, Configuration configuration) {
        return new Reply(OK,
                Json.object().putAll(body(beside)).putAll(ConfigurationJson.reply(configuration)).done());
    }

    public static Reply problem(int status, String path, String message) {
        return new Reply(status, problems(List.of(new Problem(path, message))));
    }

    static Json.Obj problems(List<Problem> problems) {
        return body(new ChangeReplies.Refused(problems));
    }

    private static Json.Obj body(Record reply) {
        return Json.object().put("v", 1).putAll((Json.Obj) Json.mapped(reply)).done();
    }

    static String phrase(int status) {
        return switch (status) {
            case OK -> "OK";
            case MALFORMED -> "Bad Request";
            case UNAUTHORIZED -> "Unauthorized";
            case FORBIDDEN -> "Forbidden";
            case NOT_FOUND -> "Not Found";
            case WRONG_METHOD -> "Method Not Allowed";
            case CONFLICT -> "Conflict";
            case TOO_LARGE -> "Content Too Large";
            case INVALID -> "Unprocessable Content";
            case UNAVAILABLE -> "Service Unavailable";
            case UNSURE -> "Gateway Timeout";
            default -> "Internal Server Error";
        };
    }
}
