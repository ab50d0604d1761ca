package tocsin.server.api.alertmanager;

import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.function.Predicate;
import org.eclipse.jetty.server.Request;
import tocsin.config.web.Role;
import tocsin.server.api.alertmanager.Alerting.SilenceAnswer;
import tocsin.server.http.Caller;
import tocsin.server.http.Scoping;

/// `POST /api/v2/silences`. It takes one silence, so an import or a maintenance tool calls it
/// thousands of times.
///
/// @param names accepts valid label names
public record SilencePostHandler(Alerting alerting, Predicate<String> names)
    implements PostHandler {
  static final String PATH = "/api/v2/silences";
  private static final Route ROUTE =
      new Route(
          PATH,
          Set.of("POST"),
          Role.EDITOR,
          Scoping.CONFINED,
          new Conventions(),
          /* priority= */ false);

  @Override
  public Route route() {
    return ROUTE;
  }

  /// Creates or updates a silence.
  @Override
  public Response handle(Request request, InputStream body)
      throws IOException, InterruptedException {
    var posted = SilencePosts.read(body, alerting.now(), names);
    return switch (alerting.putSilence(SilenceAuthors.fromApi(posted, Caller.current()))) {
      case SilenceAnswer.Stored(String id) ->
          ViewWriter.answer(writer -> {
            writer.json().writeStartObject();
            writer.json().writeStringField("silenceID", id);
            writer.json().writeEndObject();
          });
      case SilenceAnswer.Unknown() -> throw ApiException.handler(404, "silence not found");
      case SilenceAnswer.Invalid(String reason) -> throw ApiException.handler(400, reason);
    };
  }
}
