package tocsin.server.api.alertmanager;

import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.Set;
import java.util.function.Predicate;
import org.eclipse.jetty.server.Request;
import tocsin.config.web.Role;
import tocsin.routing.Route;
import tocsin.server.http.Caller;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.SilenceService;
import tocsin.silence.SilenceAnswer;

/// `POST /api/v2/silences`. It takes one silence, so an import or a maintenance tool calls it
/// thousands of times.
///
/// @param names accepts valid label names
public record SilencePostHandler(SilenceService service, Predicate<String> names)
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
    var posted = SilencePosts.read(body, service.now(), names);
    Caller caller = Caller.current();
    return switch (service.put(
        RequestScope.current(), SilenceAuthors.fromApi(posted, caller), caller.name())) {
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
