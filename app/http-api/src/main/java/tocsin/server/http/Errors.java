package tocsin.server.http;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Request;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import jakarta.ws.rs.ext.ExceptionMapper;
import java.io.EOFException;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.NotDurableException;
import tocsin.memory.MemoryLimitException;
import tocsin.server.member.services.OutsideScopeException;

/// Maps exceptions to responses in the error format of the requested API. Overload becomes 503.
public final class Errors implements ExceptionMapper<Throwable> {
  private static final Logger LOG = LoggerFactory.getLogger(Errors.class);
  private static final Set<String> IMPLIED = Set.of("HEAD", "OPTIONS");

  private final List<ErrorShape> shapes;

  @Context private Request request;
  @Context private UriInfo uri;
  @Context private HttpHeaders headers;

  /// Uses the first format that matches the path, or plain text.
  @SuppressWarnings("NullAway.Init")
  public Errors(List<ErrorShape> shapes) {
    this.shapes = List.copyOf(shapes);
  }

  @Override
  public Response toResponse(Throwable thrown) {
    String path = "/" + uri.getPath().replaceFirst("^/", "");
    String type = headers.getHeaderString(HttpHeaders.CONTENT_TYPE);
    return toResponse(thrown, new FailedRequest(shape(path), path, request.getMethod(), type));
  }

  static Response toResponse(Throwable thrown, FailedRequest failed) {
    if (thrown instanceof WebApplicationException web) {
      Response response = web.getResponse();
      return response.hasEntity() || response.getStatus() < 400
          ? response
          : failed.answer(response.getStatus(), allowed(response));
    }
    if (thrown instanceof OutsideScopeException) {
      return failed.shape().forbidden(RequestScope.refusal(String.valueOf(thrown.getMessage())));
    }
    if (thrown instanceof RoleException) {
      return failed.shape().forbidden(String.valueOf(thrown.getMessage()));
    }
    BoundedInput.TooLong tooLong = cause(thrown, BoundedInput.TooLong.class);
    if (tooLong != null) {
      return failed.shape().overloaded(413, String.valueOf(tooLong.getMessage()));
    }
    MemoryLimitException full = cause(thrown, MemoryLimitException.class);
    if (full != null) {
      return overloaded(full, failed);
    }
    if (isCausedBy(thrown, RejectedExecutionException.class)) {
      return Response.fromResponse(failed.answer(503, List.of()))
          .header(HttpHeaders.RETRY_AFTER, "1")
          .build();
    }
    NotDurableException refused = cause(thrown, NotDurableException.class);
    if (refused != null) {
      return Response.status(503)
          .header(HttpHeaders.RETRY_AFTER, "1")
          .type(MediaType.APPLICATION_JSON_TYPE)
          .entity(quoted(refused) + "\n")
          .build();
    }
    if (!isCausedBy(thrown, EOFException.class)) {
      LOG.atError().addKeyValue("path", failed.path()).log("HTTP request failed", thrown);
    }
    return failed.answer(500, List.of());
  }

  /// What can never fit gets 413, or 422 if it has no body. Its sender would retry a 503 forever.
  private static Response overloaded(MemoryLimitException full, FailedRequest failed) {
    String message = String.valueOf(full.getMessage());
    return full.isTooLarge()
        ? failed.shape().overloaded(failed.method().equals("GET") ? 422 : 413, message)
        : Response.fromResponse(failed.shape().overloaded(503, message))
            .header(HttpHeaders.RETRY_AFTER, "1")
            .build();
  }

  /// What an error response needs to know about its request.
  record FailedRequest(ErrorShape shape, String path, String method, @Nullable String contentType) {
    private Response answer(int status, List<String> allowed) {
      return shape.answer(
          new ErrorShape.Problem(
              status, path, method, contentType == null ? "" : contentType, allowed));
    }
  }

  private ErrorShape shape(String path) {
    return Stream.concat(shapes.stream(), Stream.of(ErrorShape.OWN, ErrorShape.PLAIN))
        .filter(shape -> shape.isFor(path))
        .findFirst()
        .orElse(ErrorShape.PLAIN);
  }

  private static <T extends Throwable> @Nullable T cause(Throwable thrown, Class<T> type) {
    for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
      if (type.isInstance(cause)) {
        return type.cast(cause);
      }
    }
    return null;
  }

  private static String quoted(Throwable thrown) {
    char[] text = JsonStringEncoder.getInstance().quoteAsString("" + thrown.getMessage());
    return "\"" + new String(text) + "\"";
  }

  private static boolean isCausedBy(Throwable thrown, Class<? extends Throwable> type) {
    return cause(thrown, type) != null;
  }

  private static List<String> allowed(Response response) {
    String header = response.getHeaderString(HttpHeaders.ALLOW);
    var methods = new TreeSet<String>();
    if (header != null) {
      methods.addAll(Arrays.asList(header.split("\\s*,\\s*")));
      methods.removeAll(IMPLIED);
    }
    return List.copyOf(methods);
  }
}
