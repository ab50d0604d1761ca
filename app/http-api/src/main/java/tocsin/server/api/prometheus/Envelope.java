package tocsin.server.api.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.util.List;
import tocsin.json.GoJson;

/// The envelope of every response: `{"status":"success","data":…}`.
final class Envelope {
  private static final int MAX_NOTES = 10;

  private Envelope() {}

  static Response data(GoJson.Content data) {
    return data(data, List.of(), List.of());
  }

  static Response data(GoJson.Content data, List<String> warnings, List<String> infos) {
    return response(
        200,
        json -> {
          json.writeStartObject();
          json.writeStringField("status", "success");
          json.writeFieldName("data");
          data.write(json);
          notes(json, "warnings", warnings);
          notes(json, "infos", infos);
          json.writeEndObject();
        });
  }

  private static void notes(JsonGenerator json, String name, List<String> notes)
      throws IOException {
    if (notes.isEmpty()) {
      return;
    }
    json.writeArrayFieldStart(name);
    for (int i = 0; i < Math.min(MAX_NOTES, notes.size()); i++) {
      json.writeString(notes.get(i));
    }
    if (notes.size() > MAX_NOTES) {
      json.writeString(notes.size() - MAX_NOTES + " more " + name + " omitted");
    }
    json.writeEndArray();
  }

  static Response error(int status, String type, String message) {
    return response(
        status,
        json -> {
          json.writeStartObject();
          json.writeStringField("status", "error");
          json.writeStringField("errorType", type);
          json.writeStringField("error", message);
          json.writeEndObject();
        });
  }

  private static Response response(int status, GoJson.Content content) {
    StreamingOutput stream = out -> GoJson.PROMETHEUS.write(out, content);
    return Response.status(status).type(MediaType.APPLICATION_JSON_TYPE).entity(stream).build();
  }

  static void texts(JsonGenerator json, Iterable<String> texts) throws IOException {
    json.writeStartArray();
    for (String text : texts) {
      json.writeString(text);
    }
    json.writeEndArray();
  }
}
