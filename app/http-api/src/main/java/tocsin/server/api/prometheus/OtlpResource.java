package tocsin.server.api.prometheus;

import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;

import org.jspecify.annotations.Nullable;

import tocsin.server.http.BoundedInput;
import tocsin.server.http.ErrorShape;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;

/// `POST /api/v1/otlp/v1/metrics`: OpenTelemetry metrics in protobuf. Rejected points are reported
/// as a partial success.
@Path("/api/v1/otlp/v1/metrics")
public final class OtlpResource {
    private static final String PROTOBUF = "application/x-protobuf";

    private final Optional<OtlpWrite> storage;
    private final MessageMemory memory;

    /// Creates the resource; `storage` is empty if the receiver is disabled.
    public OtlpResource(Optional<OtlpWrite> storage, MessageMemory memory) {
        this.storage = storage;
        this.memory = memory;
    }

    /// Stores a request.
    @POST
    public Response write(
            @HeaderParam(HttpHeaders.CONTENT_ENCODING) @Nullable String encoding,
            @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String type,
            InputStream body)
            throws IOException {
        if (storage.isEmpty()) {
            return plain(
                    404, "otlp write receiver needs to be enabled with --web.enable-otlp-receiver");
        }
        String sent = encoding == null ? "" : encoding;
        String problem = problem(type == null ? "" : type, sent);
        if (!problem.isEmpty()) {
            return plain(400, problem);
        }
        try (MessageMemory.Lease lease = memory.lease()) {
            byte[] message = lease.read(sent.isEmpty() ? body : new GZIPInputStream(body));
            return answer(storage.get().write(message));
        } catch (BoundedInput.TooLong e) {
            return plain(413, String.valueOf(e.getMessage()));
        } catch (ZipException e) {
            return plain(400, "gzip: " + e.getMessage());
        }
    }

    private static Response answer(OtlpWrite.Outcome outcome) {
        return switch (outcome) {
            case OtlpWrite.Outcome.Read read -> answer(200, read);
            case OtlpWrite.Outcome.Unreadable unreadable -> answer(400, unreadable);
            // OTLP senders retry 503, but not 500.
            case OtlpWrite.Outcome.Failed failed -> answer(503, failed);
        };
    }

    /// Returns Prometheus's error message, or the empty string.
    private static String problem(String type, String encoding) {
        if (!type.equals(PROTOBUF)) {
            return "unsupported content type: " + type + ", supported: [" + PROTOBUF + "]";
        }
        return encoding.isEmpty() || encoding.equals("gzip")
                ? ""
                : "unsupported compression: "
                        + encoding
                        + ". Only \"gzip\" or no compression supported";
    }

    private static Response answer(int status, OtlpWrite.Outcome outcome) {
        return Response.status(status).entity(outcome.body()).type(PROTOBUF).build();
    }

    private static Response plain(int status, String text) {
        return ErrorShape.plain(status, text + "\n", List.of());
    }
}
