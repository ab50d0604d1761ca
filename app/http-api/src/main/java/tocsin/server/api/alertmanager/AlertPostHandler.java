package tocsin.server.api.alertmanager;

import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.eclipse.jetty.server.Request;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.config.web.Role;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.reason.Reason;
import tocsin.routing.Route;
import tocsin.server.http.RequestScope;
import tocsin.server.http.Scoping;
import tocsin.server.member.services.AlertService;

/// Handles `POST /api/v2/alerts`, where an alert enters Tocsin. [AlertPosts] decodes the body, and
/// [AlertService#put] stores the valid alerts in the pipeline. The response waits until they are
/// durable.
public final class AlertPostHandler implements PostHandler {
  private static final Logger LOG = LoggerFactory.getLogger(AlertPostHandler.class);
  static final String PATH = "/api/v2/alerts";
  private static final Route ROUTE =
      new Route(
          PATH,
          Set.of("POST"),
          Role.SENDER,
          Scoping.CONFINED,
          new Conventions(),
          /* priority= */ true);

  private final AlertService alerting;
  private final Predicate<String> names;
  private final AlertBounds bounds;
  private final AlertPool pool;
  private final ApiMetrics metrics;
  private final AtomicLong warnedInMinute = new AtomicLong();

  /// Creates a handler that stores alerts through `alerting`.
  ///
  /// @param names tests whether a label or annotation may have a name
  /// @param bounds the size limits of one alert
  /// @param pool shares labels and annotations with the alerts that are already stored
  public AlertPostHandler(
      AlertService alerting,
      Predicate<String> names,
      AlertBounds bounds,
      AlertPool pool,
      ApiMetrics metrics) {
    this.alerting = alerting;
    this.names = names;
    this.bounds = bounds;
    this.pool = pool;
    this.metrics = metrics;
  }

  @Override
  public Route route() {
    return ROUTE;
  }

  /// Stores the valid alerts and reports the others. Lack of capacity is a 503, so that the client
  /// retries.
  @Override
  public Response handle(Request request, InputStream body)
      throws IOException, InterruptedException {
    Optional<Scope> scope = RequestScope.current();
    Rejections.Listener rejections =
        (reason, alert, message) -> alerting.rejected(scope, reason, alert, message);
    AlertPosts.Posted posted;
    try {
      posted =
          AlertPosts.read(
              body, alerting::now, alerting.admission(scope), names, bounds, pool, rejections);
    } catch (ApiException e) {
      rejections.rejected(Reason.ALERT_INVALID, Labels.EMPTY, String.valueOf(e.getMessage()));
      throw e;
    }
    List<Alert> alerts = posted.alerts();
    metrics.received(alerts, alerting.now());
    metrics.refused(posted.rejections());
    metrics.truncated(posted.truncated());
    // `put` returns the number of valid alerts that a limit has rejected.
    int overLimit = alerts.isEmpty() ? 0 : alerting.put(scope, alerts);
    List<String> problems = posted.rejections().lines();
    if (!problems.isEmpty()) {
      warn(problems.getFirst());
    }
    if (overLimit > 0) {
      problems.add(Rejections.overCapacity(overLimit, alerts, alerting.reachedLimits(alerts)));
    }
    if (!problems.isEmpty()) {
      throw ApiException.handler(overLimit > 0 ? 503 : 400, String.join("\n", problems));
    }
    return Response.ok().build();
  }

  /// Logs why an alert was rejected, at most once a minute. A sender logs only the HTTP status, so
  /// the reason is needed here, and it posts the same alert again and again.
  private void warn(String reason) {
    long minute = alerting.now().getEpochSecond() / 60;
    if (warnedInMinute.getAndSet(minute) != minute) {
      LOG.atWarn().addKeyValue("err", reason).log("A posted alert was rejected");
    }
  }
}
