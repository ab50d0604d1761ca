package tocsin.server.api.tocsin;

import com.fasterxml.jackson.core.JsonGenerator;

import tocsin.labels.Labels;

import java.io.IOException;
import java.util.List;

/// Writes the kinds of field that several responses share.
final class JsonFields {
    private JsonFields() {}

    /// Writes the fields of one object.
    interface Writer<T> {
        void write(T value) throws IOException;
    }

    static <T> void objects(JsonGenerator json, String field, List<T> values, Writer<T> fields)
            throws IOException {
        json.writeArrayFieldStart(field);
        elements(json, values, fields);
        json.writeEndArray();
    }

    static <T> void elements(JsonGenerator json, List<T> values, Writer<T> fields)
            throws IOException {
        for (T value : values) {
            json.writeStartObject();
            fields.write(value);
            json.writeEndObject();
        }
    }

    static void unlessEmpty(JsonGenerator json, String field, String value) throws IOException {
        if (!value.isEmpty()) {
            json.writeStringField(field, value);
        }
    }

    static void strings(JsonGenerator json, String field, List<?> values) throws IOException {
        json.writeArrayFieldStart(field);
        for (Object value : values) {
            json.writeString(value.toString());
        }
        json.writeEndArray();
    }

    static void labels(JsonGenerator json, String field, Labels labels) throws IOException {
        json.writeObjectFieldStart(field);
        for (int i = 0; i < labels.size(); i++) {
            json.writeStringField(labels.name(i), labels.value(i));
        }
        json.writeEndObject();
    }

    static void completeness(JsonGenerator json, List<String> warnings) throws IOException {
        json.writeBooleanField("complete", warnings.isEmpty());
        strings(json, "warnings", warnings);
    }
}
