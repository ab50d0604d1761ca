package tocsin.server.api.alertmanager;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;
import java.util.function.Function;
import tocsin.labels.Matcher;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AlertService;

/// `GET /api/v2/alerts`. [AlertPostHandler] serves `POST`.
@Path("/api/v2/alerts")
@Scoped(Scoping.CONFINED)
public final class AlertsResource {
  private final AlertService alerting;
  private final Function<String, Matcher> matchers;

  /// Creates the resource.
  ///
  /// @param matchers parses one matcher, or throws IllegalArgumentException
  public AlertsResource(AlertService alerting, Function<String, Matcher> matchers) {
    this.alerting = alerting;
    this.matchers = matchers;
  }

  /// Lists unresolved alerts, sorted by fingerprint.
  @GET
  public Response list(@Context UriInfo uri) throws InterruptedException {
    var filters = new Filters(uri.getQueryParameters(), matchers);
    return AlertWriter.alerts(alerting.alerts(RequestScope.current(), filters.alerts()));
  }
}
