package org.quorate.codec;

import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.TokenStreamLocation;

/**
 * Reads JSON with Jackson's streaming parser, which starts fast. Requires UTF-8, unique field names, no lone
 * surrogates, no trailing input, a depth of at most 500, and numbers of at most 1000 characters. Anything
 * else throws {@link CodecException} with line and column.
 */
final class JsonReader {

    private final JsonParser in;
    private final Map<String, Pieces> pieces;

    private JsonReader(JsonParser in, Map<String, Pieces> pieces) {
        this.in = in;
        this.pieces = pieces;
    }

    /**
     * Receives a streamed value in pieces: the items of a list, the fields of an object, or a single scalar.
     */
    @FunctionalInterface
    interface Pieces {

        /**
         * Receives the next piece.
         *
         * @param name the field name; empty for a list item or a scalar
         */
        void take(String name, JsonAt piece);
    }

    static Json read(byte[] utf8) {
        return read(JsonWriter.FACTORY.createParser(ObjectReadContext.empty(), utf8), Map.of());
    }

    /**
     * Streams a large document. The values at these paths, such as {@code cib.history}, are handed out piece
     * by piece and are empty in the result.
     */
    static Json read(InputStream utf8, Map<String, Pieces> pieces) {
        return read(JsonWriter.FACTORY.createParser(ObjectReadContext.empty(), utf8), pieces);
    }

    /** Reads the value that begins at the parser's current token. */
    static Json current(JsonParser parser) {
        return new JsonReader(parser, Map.of()).value(parser.currentToken());
    }

    private static Json read(JsonParser parser, Map<String, Pieces> pieces) {
        try (var in = parser) {
            return new JsonReader(in, pieces).all();
        } catch (JacksonException e) {
            throw new CodecException("not JSON: " + e.getOriginalMessage(), place(e.getLocation()));
        }
    }

    private Json all() {
        var first = in.nextToken();
        if (first == null) {
            throw new CodecException("expected JSON, but the input is empty", "");
        }
        var value = leadsToPieces("") && first == JsonToken.START_OBJECT ? around("") : value(first);
        if (in.nextToken() != null) {
            throw wrong("something follows the end of the JSON value");
        }
        return value;
    }

    private boolean leadsToPieces(String path) {
        return pieces.keySet().stream().anyMatch(each -> path.isEmpty() || each.startsWith(path + "."));
    }

    /** Reads an object that contains streamed values. */
    private Json around(String path) {
        var fields = new LinkedHashMap<String, Json>();
        while (in.nextToken() != JsonToken.END_OBJECT) {
            var name = fieldName(fields.keySet());
            var place = path.isEmpty() ? name : path + "." + name;
            var first = in.nextToken();
            var taker = pieces.get(place);
            fields.put(name, taker != null
                    ? handedOut(first, place, taker)
                    : first == JsonToken.START_OBJECT && leadsToPieces(place) ? around(place) : value(first));
        }
        return new Json.Obj(fields);
    }

    private Json handedOut(JsonToken first, String place, Pieces taker) {
        if (first == JsonToken.START_OBJECT) {
            var names = new HashSet<String>();
            while (in.nextToken() != JsonToken.END_OBJECT) {
                var name = fieldName(names);
                names.add(name);
                taker.take(name, JsonAt.at(place + "." + name, value(in.nextToken())));
            }
            return Json.nothing();
        }
        if (first == JsonToken.START_ARRAY) {
            int position = 0;
            for (var token = in.nextToken(); token != JsonToken.END_ARRAY; token = in.nextToken()) {
                taker.take("", JsonAt.at(place + "[" + position + "]", value(token)));
                position++;
            }
            return new Json.Arr(List.of());
        }
        var value = value(first);
        taker.take("", JsonAt.at(place, value));
        return value;
    }

    private String fieldName(Set<String> before) {
        var name = whole(in.currentName());
        if (before.contains(name)) {
            throw wrong("the field '" + name + "' is given twice");
        }
        return name;
    }

    /** Tests the tokens one by one, because a switch over them would slow the start of each short command. */
    private Json value(JsonToken token) {
        if (token == JsonToken.VALUE_STRING) {
            return new Json.Text(whole(in.getString()));
        }
        if (token == JsonToken.START_OBJECT) {
            return object();
        }
        if (token == JsonToken.START_ARRAY) {
            return array();
        }
        if (token == JsonToken.VALUE_NUMBER_INT) {
            return number(in.getString());
        }
        if (token == JsonToken.VALUE_NUMBER_FLOAT) {
            return new Json.Fraction(in.getString());
        }
        if (token == JsonToken.VALUE_TRUE) {
            return Json.Word.TRUE;
        }
        if (token == JsonToken.VALUE_FALSE) {
            return Json.Word.FALSE;
        }
        if (token == JsonToken.VALUE_NULL) {
            return Json.Word.NULL;
        }
        throw wrong("not JSON: unexpected " + token);
    }

    private Json object() {
        var fields = new LinkedHashMap<String, Json>();
        for (var token = in.nextToken(); token != JsonToken.END_OBJECT; token = in.nextToken()) {
            fields.put(fieldName(fields.keySet()), value(in.nextToken()));
        }
        return new Json.Obj(fields);
    }

    private Json array() {
        var items = new ArrayList<Json>();
        for (var token = in.nextToken(); token != JsonToken.END_ARRAY; token = in.nextToken()) {
            items.add(value(token));
        }
        items.trimToSize();
        return new Json.Arr(items);
    }

    private static Json number(String digits) {
        try {
            return new Json.Whole(Long.parseLong(digits));
        } catch (NumberFormatException e) {
            return new Json.Fraction(digits);
        }
    }

    /** Refuses lone surrogates, because they could not be written back. */
    private String whole(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (Character.isSurrogate(c)) {
                boolean isPair = Character.isHighSurrogate(c) && i + 1 < text.length()
                        && Character.isLowSurrogate(text.charAt(i + 1));
                if (!isPair) {
                    throw wrong("not JSON: half of a surrogate pair");
                }
                i++;
            }
        }
        return text;
    }

    private CodecException wrong(String what) {
        return new CodecException(what, place(in.currentTokenLocation()));
    }

    private static String place(@Nullable TokenStreamLocation location) {
        return location == null || location.getLineNr() < 1
                ? ""
                : "line " + location.getLineNr() + ", column " + location.getColumnNr();
    }
}
