package tocsin.server.http;

import com.fasterxml.jackson.databind.JsonMappingException;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.StreamingOutput;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.ErrorResponse;

/// Streamed JSON responses and errors of the Tocsin API.
public final class JsonAnswer {
  private JsonAnswer() {}

  /// A 200 response that must not be cached.
  public static Response of(Object body) {
    return of(200, body);
  }

  /// A response that must not be cached.
  public static Response of(int status, Object body) {
    StreamingOutput stream =
        out -> {
          try {
            ApiJson.MAPPER.writeValue(out, body);
          } catch (JsonMappingException e) {
            // A list that is computed while it is written fails as its resource would.
            if (e.getCause() instanceof RuntimeException cause) {
              throw cause;
            }
            throw e;
          }
          out.write('\n');
        };
    return Response.status(status)
        .type(MediaType.APPLICATION_JSON_TYPE)
        .entity(stream)
        .header("Cache-Control", "no-store")
        .build();
  }

  /// An error response with a status and a reason.
  public static WebApplicationException refused(int status, String reason) {
    return new WebApplicationException(
        Response.status(status)
            .type(MediaType.APPLICATION_JSON_TYPE)
            .entity(ApiJson.MAPPER.valueToTree(new ErrorResponse(reason)) + "\n")
            .build());
  }
}
