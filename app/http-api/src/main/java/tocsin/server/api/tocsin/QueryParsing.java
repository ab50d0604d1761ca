package tocsin.server.api.tocsin;

import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.time.InstantSource;
import java.util.List;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.explain.Parameters;
import tocsin.server.http.JsonAnswer;

/// Gives a handler its query parameters, and responds with 400 if it finds one invalid.
///
/// @param matchers parses one matcher, or throws IllegalArgumentException
record QueryParsing(Function<String, Matcher> matchers, InstantSource clock) {
  /// Handles a request.
  interface Handler {
    Response handle(Parameters parameters) throws InterruptedException;
  }

  Response handle(UriInfo uri, Handler handler) throws InterruptedException {
    try {
      return handler.handle(
          new Parameters(
              uri.getQueryParameters(), text -> List.of(matchers.apply(text)), clock.instant()));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, String.valueOf(e.getMessage()));
    }
  }
}
