package tocsin.server.api.prometheus;

import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Supplier;
import tocsin.config.web.Role;
import tocsin.labels.Labels;
import tocsin.metering.RequestMemory;
import tocsin.promql.source.SourceException;
import tocsin.server.http.BoundedInput;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.RequestScope;
import tocsin.server.http.RequiresRole;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.local.LocalStore;
import tocsin.storage.read.ReadRefusedException;
import tocsin.storage.read.RemoteReadServer;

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

  private final RemoteReadServer server;
  private final MessageMemory memory;

  /// @param external the labels to add to every series
  public ReadResource(LocalStore store, Supplier<Labels> external, MessageMemory memory) {
    this.server =
        new RemoteReadServer(store, external, RemoteReadServer.Limits.DEFAULT, ListedSeries.MEMORY);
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
    try {
      return respond(RequestScope.current().map(server::confinedTo).orElse(server).read(message));
    } catch (CorruptDataException | ReadRefusedException e) {
      return plain(400, String.valueOf(e.getMessage()));
    } catch (SourceException e) {
      return plain(500, String.valueOf(e.getMessage()));
    }
  }

  private static Response respond(RemoteReadServer.Answer answer) {
    return switch (answer) {
      case RemoteReadServer.Answer.Samples(byte[] samples) ->
          Response.ok(Snappy.packed(samples))
              .type("application/x-protobuf")
              .header("Content-Encoding", "snappy")
              .build();
      case RemoteReadServer.Answer.Chunks chunks -> {
        StreamingOutput stream = chunks::writeTo;
        yield Response.ok(stream).header(HttpHeaders.CONTENT_TYPE, FRAMES).build();
      }
    };
  }

  private static Response plain(int status, String text) {
    return ErrorShape.plain(status, text + "\n", List.of());
  }
}
