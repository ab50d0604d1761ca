package tocsin.server.http;

import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.Response;
import java.util.List;

/// An API's format for generic errors, such as an unknown path, method or media type.
public interface ErrorShape {
  /// Go's plain-text errors, for paths outside the APIs.
  ErrorShape PLAIN =
      new ErrorShape() {
        @Override
        public boolean isFor(String path) {
          return true;
        }

        @Override
        public Response answer(Problem problem) {
          String text =
              switch (problem.status()) {
                case 404 -> "404 page not found\n";
                case 405 -> "Method Not Allowed\n";
                default -> Response.Status.fromStatusCode(problem.status()) + "\n";
              };
          return plain(problem.status(), text, problem.allowed());
        }
      };

  /// The errors of the Tocsin API.
  ErrorShape OWN =
      new ErrorShape() {
        @Override
        public boolean isFor(String path) {
          return path.startsWith("/api/tocsin/");
        }

        @Override
        public Response answer(Problem problem) {
          return PLAIN.answer(problem);
        }

        @Override
        public Response forbidden(String message) {
          return JsonAnswer.refused(403, message).getResponse();
        }
      };

  /// Whether the path belongs to this API.
  boolean isFor(String path);

  /// The error response.
  Response answer(Problem problem);

  /// The response for a caller who lacks the required role.
  default Response forbidden(String message) {
    return plain(403, message + "\n", List.of());
  }

  /// The response to a request that does not fit into memory.
  default Response overloaded(int status, String message) {
    return plain(status, message + "\n", List.of());
  }

  /// A plain-text response.
  static Response plain(int status, String text, List<String> allowed) {
    var response = Response.status(status).entity(text).type("text/plain; charset=utf-8");
    if (!allowed.isEmpty()) {
      response.header(HttpHeaders.ALLOW, String.join(", ", allowed));
    }
    return response.build();
  }

  /// A failed request.
  ///
  /// @param path relative to the route prefix, with a leading slash
  /// @param allowed the supported methods, for status 405
  record Problem(int status, String path, String method, String contentType, List<String> allowed) {
    /// Copies the methods.
    public Problem {
      allowed = List.copyOf(allowed);
    }
  }
}
