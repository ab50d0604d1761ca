package tocsin.server.api.prometheus;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import tocsin.config.web.Role;
import tocsin.metering.RequestMemory;
import tocsin.server.http.BoundedInput;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `POST /api/v1/read`: remote read.
@Path("/api/v1/read")
@Scoped(Scoping.CONFINED)
public final class ReadResource {
  /// Prometheus compares this text with the header, including the space that a parsed media type
  /// would lose.
  private static final String FRAMES =
      "application/x-streamed-protobuf; proto=prometheus.ChunkedReadResponse";

  /// A matcher of two bytes becomes an object.
  private static final long DECODED_BYTES = 32;

  private final RemoteRead storage;
  private final MessageMemory memory;

  /// Reads from this storage.
  public ReadResource(RemoteRead storage, MessageMemory memory) {
    this.storage = storage;
    this.memory = memory;
  }

  /// Serves a request.
  @POST
  @RequiresRole(Role.VIEWER)
  public Response read(InputStream body) throws IOException, InterruptedException {
    byte[] message;
    try (MessageMemory.Lease lease = memory.lease()) {
      message = Snappy.read(body, lease);
    } catch (BoundedInput.TooLong | IllegalArgumentException e) {
      return plain(400, String.valueOf(e.getMessage()));
    }
    RequestMemory.charge(DECODED_BYTES * message.length);
    return switch (storage.read(message)) {
      case RemoteRead.Outcome.Samples(byte[] samples) ->
          Response.ok(Snappy.packed(samples))
              .type("application/x-protobuf")
              .header("Content-Encoding", "snappy")
              .build();
      case RemoteRead.Outcome.Chunks(var frames) -> {
        StreamingOutput stream = frames::writeTo;
        yield Response.ok(stream).header(HttpHeaders.CONTENT_TYPE, FRAMES).build();
      }
      case RemoteRead.Outcome.Refused(String reason) -> plain(400, reason);
      case RemoteRead.Outcome.Failed(String reason) -> plain(500, reason);
    };
  }

  private static Response plain(int status, String text) {
    return ErrorShape.plain(status, text + "\n", List.of());
  }
}
