package tocsin.server.api.tocsin;

import com.google.common.collect.Lists;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.function.Function;
import tocsin.alert.Alert;
import tocsin.labels.Matcher;
import tocsin.pipeline.PagesByHand;
import tocsin.server.http.JsonAnswer;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AckService;
import tocsin.server.member.services.AlertService;
import tocsin.server.member.services.PageService;
import tocsin.server.responses.PageResponse;

/// Pages a receiver by hand, and lists who has answered.
@Path("/api/tocsin/v1/pages")
@Scoped(Scoping.CONFINED)
public final class PagesResource {
  private final PageService pages;
  private final AckService acks;
  private final AlertService alerts;
  private final Function<String, Matcher> matchers;

  /// @param matchers parses one matcher, or throws IllegalArgumentException
  public PagesResource(
      PageService pages, AckService acks, AlertService alerts, Function<String, Matcher> matchers) {
    this.pages = pages;
    this.acks = acks;
    this.alerts = alerts;
    this.matchers = matchers;
  }

  @GET
  public Response list() throws InterruptedException {
    return JsonAnswer.of(
        Lists.transform(pages.recent(RequestScope.current()), PagesResource::response));
  }

  @POST
  public Response page(String body) throws InterruptedException {
    var request = ResponderRequest.parse(body);
    String receiver = request.required("receiver");
    String by = request.author();
    String note = request.required("note");
    Optional<Alert> about =
        request.namesAlerts()
            ? acks.firing(RequestScope.current(), request.alerts(acks, alerts, matchers).getFirst())
            : Optional.empty();
    try {
      return JsonAnswer.of(response(pages.page(RequestScope.current(), receiver, by, note, about)));
    } catch (IllegalArgumentException e) {
      throw JsonAnswer.refused(400, "nobody was paged: " + e.getMessage());
    }
  }

  private static PageResponse response(PagesByHand.Sent page) {
    return new PageResponse(
        page.alert().toString(),
        page.receiver(),
        page.by(),
        page.note(),
        page.at(),
        page.answeredBy());
  }
}
