package tocsin.server.api.alertmanager;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.SilenceService;
import tocsin.server.member.services.SilenceView;

/// `GET /api/v2/silences`.
@Path("/api/v2/silences")
@Scoped(Scoping.CONFINED)
public final class SilencesResource {
  private final SilenceService service;
  private final Function<String, Matcher> matchers;

  /// Creates the resource.
  ///
  /// @param matchers parses one matcher, or throws IllegalArgumentException
  public SilencesResource(SilenceService service, Function<String, Matcher> matchers) {
    this.service = service;
    this.matchers = matchers;
  }

  /// Lists silences, active ones first. A silence must contain each filter as one of its matchers.
  @GET
  public Response list(@Context UriInfo uri) throws InterruptedException {
    var filters = new Filters(uri.getQueryParameters(), matchers);
    List<Matcher> wanted = filters.matchers();
    List<SilenceView> silences =
        service.list(RequestScope.current()).stream()
            .filter(silence -> filters.isOn(silence.state()))
            .filter(silence -> silence.matchers().containsAll(wanted))
            .sorted(SilencesResource::compare)
            .toList();
    return ViewWriter.answer(writer -> writer.list(silences, writer::silence));
  }

  /// Sorts active silences by end, pending ones by start, and expired ones by end, descending.
  private static int compare(SilenceView a, SilenceView b) {
    int order = Integer.compare(rank(a), rank(b));
    if (order != 0) {
      return order;
    }
    order =
        switch (rank(a)) {
          case 0 -> a.endsAt().compareTo(b.endsAt());
          case 1 -> a.startsAt().compareTo(b.startsAt());
          default -> b.endsAt().compareTo(a.endsAt());
        };
    return order != 0 ? order : Comparator.comparing(SilenceView::id).compare(a, b);
  }

  private static int rank(SilenceView silence) {
    return switch (silence.state()) {
      case "active" -> 0;
      case "pending" -> 1;
      default -> 2;
    };
  }
}
