package tocsin.server.http;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;

import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;

import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;

/// Streamed JSON responses and errors of the Tocsin API.
public final class JsonAnswer {
    private static final JsonFactory JSON = new JsonFactory();

    private JsonAnswer() {}

    /// The content of a response.
    @FunctionalInterface
    public interface Part {
        /// Writes one value.
        void write(JsonGenerator json) throws IOException;
    }

    /// A 200 response that must not be cached.
    public static Response of(Part part) {
        StreamingOutput stream =
                out -> {
                    try (JsonGenerator json = JSON.createGenerator(out)) {
                        json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
                        part.write(json);
                        json.writeRaw('\n');
                    }
                };
        return Response.ok(stream, MediaType.APPLICATION_JSON_TYPE)
                .header("Cache-Control", "no-store")
                .build();
    }

    /// An error response with a status and a reason.
    public static WebApplicationException refused(int status, String why) {
        var text = new StringWriter();
        try (JsonGenerator json = JSON.createGenerator(text)) {
            json.writeStartObject();
            json.writeStringField("error", why);
            json.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new WebApplicationException(
                Response.status(status)
                        .type(MediaType.APPLICATION_JSON_TYPE)
                        .entity(text + "\n")
                        .build());
    }
}
