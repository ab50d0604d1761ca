package tocsin.server.api.prometheus;

import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.Response.ResponseBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.jetty.http.HttpField;
import org.jspecify.annotations.Nullable;
import tocsin.config.web.Role;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.server.http.BoundedInput;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;

/// `POST /api/v1/write`: remote write 1.0 and 2.0.
@Path("/api/v1/write")
@Scoped(Scoping.CONFINED)
public final class WriteResource {
  private final RemoteWriteReceiver storage;
  private final MessageMemory memory;

  /// The two versions of the message.
  enum Protocol {
    /// `prometheus.WriteRequest`.
    V1,
    /// `io.prometheus.write.v2.Request`.
    V2
  }

  /// Writes into this storage.
  public WriteResource(RemoteWriteReceiver storage, MessageMemory memory) {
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
    if (encoding != null && !encoding.isEmpty() && !encoding.equalsIgnoreCase("snappy")) {
      return plain(
          415,
          encoding
              + " encoding (compression) is not accepted by this server; only snappy"
              + " is acceptable");
    }
    Optional<Protocol> protocol = protocol(type == null ? "" : type);
    if (protocol.isEmpty()) {
      return plain(415, type + " media type is not accepted by this server");
    }
    try (MessageMemory.Lease lease = memory.lease()) {
      return answer(protocol.get(), store(protocol.get(), Snappy.read(body, lease)));
    } catch (BoundedInput.TooLong e) {
      return plain(413, String.valueOf(e.getMessage()));
    } catch (IllegalArgumentException e) {
      return plain(400, String.valueOf(e.getMessage()));
    }
  }

  /// Blocks until the samples are committed.
  private WriteOutcome store(Protocol protocol, byte[] message) {
    RemoteWriteReceiver receiver = storage;
    Optional<Scope> sender = RequestScope.current();
    if (sender.isPresent()) {
      // A confined receiver copies the request.
      RequestMemory.charge(message.length);
      receiver = storage.confinedTo(sender.get());
    }
    return switch (protocol) {
      case V1 -> receiver.writeV1(message);
      case V2 -> receiver.writeV2(message);
    };
  }

  /// The protocol of a media type, in any spelling that RFC 9110 allows; 1.0 by default.
  private static Optional<Protocol> protocol(String type) {
    if (type.isBlank()) {
      return Optional.of(Protocol.V1);
    }
    var parameters = new TreeMap<String, String>(String.CASE_INSENSITIVE_ORDER);
    if (!"application/x-protobuf"
        .equalsIgnoreCase(HttpField.getValueParameters(type.strip(), parameters))) {
      return Optional.empty();
    }
    return switch (parameters.getOrDefault("proto", "prometheus.WriteRequest")) {
      case "prometheus.WriteRequest" -> Optional.of(Protocol.V1);
      case "io.prometheus.write.v2.Request" -> Optional.of(Protocol.V2);
      case null, default -> Optional.empty();
    };
  }

  static Response answer(Protocol protocol, WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Written(long samples, long histograms, long exemplars) ->
          counted(Response.noContent(), protocol, samples, histograms, exemplars);
      case WriteOutcome.Refused(var reasons, long samples, long histograms, long exemplars) ->
          counted(text(400, String.join("\n", reasons)), protocol, samples, histograms, exemplars);
      case WriteOutcome.Failed(String reason) -> counted(text(500, reason), protocol, 0, 0, 0);
    };
  }

  private static Response counted(
      ResponseBuilder response, Protocol protocol, long samples, long histograms, long exemplars) {
    if (protocol == Protocol.V2) {
      response
          .header("X-Prometheus-Remote-Write-Samples-Written", samples)
          .header("X-Prometheus-Remote-Write-Histograms-Written", histograms)
          .header("X-Prometheus-Remote-Write-Exemplars-Written", exemplars);
    }
    return response.build();
  }

  private static ResponseBuilder text(int status, String text) {
    return Response.fromResponse(plain(status, text));
  }

  private static Response plain(int status, String text) {
    return ErrorShape.plain(status, text + "\n", List.of());
  }
}
