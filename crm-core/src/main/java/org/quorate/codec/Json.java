package org.quorate.codec;

import java.io.ByteArrayOutputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.quorate.model.text.Printable;

/** A JSON value. The order of an object's fields affects its encoding, but not its equality. */
public sealed interface Json {

    /** An object. */
    record Obj(SequencedMap<String, Json> fields) implements Json {

        public Obj {
            fields = Collections.unmodifiableSequencedMap(fields);
        }

        @Override
        public boolean isEmpty() {
            return fields.isEmpty();
        }

        @Override
        public void writeTo(JsonWriter out) {
            out.object(fields);
        }
    }

    /** An array. */
    record Arr(List<Json> items) implements Json {

        public Arr {
            items = Collections.unmodifiableList(items);
        }

        @Override
        public boolean isEmpty() {
            return items.isEmpty();
        }

        @Override
        public void writeTo(JsonWriter out) {
            out.array(items);
        }
    }

    /** A string. */
    record Text(String value) implements Json {

        @Override
        public boolean isEmpty() {
            return value.isEmpty();
        }

        @Override
        public void writeTo(JsonWriter out) {
            out.text(value);
        }
    }

    /** An integer that fits into a long. */
    record Whole(long value) implements Json {

        @Override
        public boolean isEmpty() {
            return false;
        }

        @Override
        public void writeTo(JsonWriter out) {
            out.literal(Long.toString(value));
        }
    }

    /** Any other number, as written. */
    record Fraction(String literal) implements Json {

        @Override
        public boolean isEmpty() {
            return false;
        }

        @Override
        public void writeTo(JsonWriter out) {
            out.literal(literal);
        }
    }

    /** A value that is built only when it is written, so that a large document is never in memory. */
    record Later(Supplier<? extends Json> value) implements Json {

        @Override
        public boolean isEmpty() {
            return false;
        }

        @Override
        public void writeTo(JsonWriter out) {
            value.get().writeTo(out);
        }
    }

    /** The literals true, false and null. */
    enum Word implements Json {

        TRUE("true"), FALSE("false"), NULL("null");

        private final String literal;

        Word(String literal) {
            this.literal = literal;
        }

        @Override
        public boolean isEmpty() {
            return this != TRUE;
        }

        @Override
        public void writeTo(JsonWriter out) {
            out.literal(literal);
        }
    }

    /** Whether it is an empty string, list or object, {@code false} or {@code null}. */
    boolean isEmpty();

    /** Each kind writes itself: a switch over patterns would cost each short command 20 ms. */
    void writeTo(JsonWriter out);

    static Fields object() {
        return new Fields();
    }

    /** The object without fields. */
    static Obj nothing() {
        return new Fields().done();
    }

    static Json text(String value) {
        return new Text(value);
    }

    static Json of(long value) {
        return new Whole(value);
    }

    static Json of(boolean value) {
        return value ? Word.TRUE : Word.FALSE;
    }

    static Json texts(Iterable<?> values) {
        var items = new ArrayList<Json>();
        values.forEach(value -> items.add(new Text(value.toString())));
        return new Arr(items);
    }

    /** An object of strings. */
    static Json texts(Map<String, String> values) {
        var fields = new Fields();
        values.forEach(fields::put);
        return fields.done();
    }

    static <T> Json list(Iterable<T> values, java.util.function.Function<? super T, ? extends Json> each) {
        var items = new ArrayList<Json>();
        values.forEach(value -> items.add(each.apply(value)));
        return new Arr(items);
    }

    /** A record of a reply, or a list of them, as the API sends it. */
    static Json mapped(Object reply) {
        return ReplyMapper.write(reply);
    }

    /** Parses the bytes as exactly one value, or throws {@link CodecException} with line and column. */
    static Json read(byte[] utf8) {
        return JsonReader.read(utf8);
    }

    /** The value as compact JSON. */
    default byte[] bytes() {
        var bytes = new ByteArrayOutputStream();
        write(bytes);
        return bytes.toByteArray();
    }

    /** One line of compact JSON, with control characters escaped. */
    default String line() {
        var text = new String(bytes(), StandardCharsets.UTF_8);
        return text.chars().anyMatch(each -> Printable.isControl((char) each))
                ? text.chars()
                        .mapToObj(each -> Printable.isControl((char) each)
                                ? "\\u00" + HexFormat.of().toHexDigits((byte) each)
                                : Character.toString((char) each))
                        .collect(Collectors.joining())
                : text;
    }

    /** Writes compact JSON. I/O errors are thrown as {@link java.io.UncheckedIOException}. */
    default void write(OutputStream to) {
        JsonWriter.write(this, to);
    }

    /** Builds an object. Fields keep their insertion order. */
    final class Fields {

        private final LinkedHashMap<String, Json> fields = new LinkedHashMap<>();

        private Fields() {}

        public Fields put(String name, Json value) {
            fields.put(name, value);
            return this;
        }

        public Fields put(String name, String value) {
            return put(name, new Text(value));
        }

        public Fields put(String name, long value) {
            return put(name, new Whole(value));
        }

        public Fields put(String name, boolean value) {
            return put(name, of(value));
        }

        /** Adds the field unless its value is an empty string, list or object, or {@code false}. */
        public Fields putUnlessEmpty(String name, Json value) {
            return value.isEmpty() ? this : put(name, value);
        }

        public Fields putUnlessEmpty(String name, String value) {
            return value.isEmpty() ? this : put(name, value);
        }

        public Fields putAll(Obj other) {
            fields.putAll(other.fields());
            return this;
        }

        public Obj done() {
            return new Obj(new LinkedHashMap<>(fields));
        }
    }
}
