package org.quorate.codec;

import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.ObjectWriteContext;
import tools.jackson.core.json.JsonFactory;

/** Writes compact JSON. */
final class JsonWriter {

    static final JsonFactory FACTORY = new JsonFactory();

    private final JsonGenerator out;

    JsonWriter(JsonGenerator out) {
        this.out = out;
    }

    static void write(Json value, OutputStream to) {
        try (var out = FACTORY.createGenerator(ObjectWriteContext.empty(), to)) {
            value.writeTo(new JsonWriter(out));
        }
    }

    void object(Map<String, Json> fields) {
        out.writeStartObject();
        for (var field : fields.entrySet()) {
            out.writeName(field.getKey());
            field.getValue().writeTo(this);
        }
        out.writeEndObject();
    }

    void array(List<Json> items) {
        out.writeStartArray();
        for (var item : items) {
            item.writeTo(this);
        }
        out.writeEndArray();
    }

    /** Writes a number or a literal without quotes. */
    void literal(String literal) {
        out.writeRawValue(literal);
    }

    void text(String text) {
        out.writeString(text);
    }
}
