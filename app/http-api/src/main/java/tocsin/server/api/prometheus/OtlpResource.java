package tocsin.server.api.prometheus;

import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Role;
import tocsin.server.http.BoundedInput;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.otlp.OtlpJson;
import tocsin.storage.otlp.OtlpOutcome;
import tocsin.storage.otlp.OtlpReceiver;

/// `POST /api/v1/otlp/v1/metrics`: OpenTelemetry metrics in protobuf or JSON. Rejected points are
/// reported as a partial success.
@Path("/api/v1/otlp/v1/metrics")
@Scoped(Scoping.CONFINED)
public final class OtlpResource {
  private static final String PROTOBUF = "application/x-protobuf";
  private static final String JSON = "application/json";

  private final Optional<OtlpReceiver> storage;
  private final MessageMemory memory;

  /// Creates the resource; `storage` is empty if the receiver is disabled.
  public OtlpResource(Optional<OtlpReceiver> storage, MessageMemory memory) {
    this.storage = storage;
    this.memory = memory;
  }

  /// Stores a request.
  @POST
  @RequiresRole(Role.SENDER)
  public Response write(
      @HeaderParam(HttpHeaders.CONTENT_ENCODING) @Nullable String encoding,
      @HeaderParam(HttpHeaders.CONTENT_TYPE) @Nullable String type,
      InputStream body)
      throws IOException {
    if (storage.isEmpty()) {
      return plain(404, "otlp write receiver needs to be enabled with --web.enable-otlp-receiver");
    }
    String sent = encoding == null ? "" : encoding.toLowerCase(Locale.ROOT);
    String mediaType = type == null ? "" : type.split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    String problem = problem(mediaType, sent);
    if (!problem.isEmpty()) {
      return plain(400, problem);
    }

    boolean gzip = sent.equals("gzip");
    try (MessageMemory.Lease lease = memory.lease()) {
      byte[] message = lease.read(gzip ? new GZIPInputStream(body) : body);
      byte[] protobuf =
          mediaType.equals(JSON) ? OtlpJson.toProtobuf(message, lease::take) : message;
      return answer(storage.get().write(protobuf, RequestScope.current()), mediaType);
    } catch (CorruptDataException e) {
      return unreadable(String.valueOf(e.getMessage()), mediaType);
    } catch (BoundedInput.TooLong e) {
      return plain(413, String.valueOf(e.getMessage()));
    } catch (ZipException e) {
      return unreadable("gzip: " + e.getMessage(), mediaType);
    } catch (EOFException _) {
      return unreadable("the request body ends early", mediaType);
    }
  }

  private static Response answer(OtlpOutcome outcome, String mediaType) {
    return switch (outcome) {
      case OtlpOutcome.Read read -> {
        byte[] body =
            mediaType.equals(JSON) ? OtlpJson.response(read.rejected(), read.why()) : read.answer();
        yield Response.ok(body, mediaType).build();
      }
      case OtlpOutcome.Unreadable(String reason) -> unreadable(reason, mediaType);
      // OTLP senders retry 503, but not 500.
      case OtlpOutcome.Failed(String reason) ->
          error(503, OtlpOutcome.UNAVAILABLE, reason, mediaType);
    };
  }

  private static Response unreadable(String reason, String mediaType) {
    return error(400, OtlpOutcome.INVALID_ARGUMENT, reason, mediaType);
  }

  /// A response whose body is a `google.rpc.Status` with the given code.
  private static Response error(int status, int code, String reason, String mediaType) {
    byte[] body =
        mediaType.equals(JSON) ? OtlpJson.status(code, reason) : OtlpOutcome.status(code, reason);
    return Response.status(status).entity(body).type(mediaType).build();
  }

  /// Returns Prometheus's error message, or the empty string.
  private static String problem(String type, String encoding) {
    if (!type.equals(PROTOBUF) && !type.equals(JSON)) {
      return "unsupported content type: " + type + ", supported: [" + JSON + ", " + PROTOBUF + "]";
    }
    return encoding.isEmpty() || encoding.equals("identity") || encoding.equals("gzip")
        ? ""
        : "unsupported compression: " + encoding + ". Only \"gzip\" or no compression supported";
  }

  private static Response plain(int status, String text) {
    return ErrorShape.plain(status, text + "\n", List.of());
  }
}
