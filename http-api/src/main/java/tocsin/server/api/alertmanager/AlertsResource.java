package tocsin.server.api.alertmanager;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.core.UriInfo;

import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.labels.Matcher;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/// `GET` and `POST /api/v2/alerts`.
@Path("/api/v2/alerts")
public final class AlertsResource {
    private final Alerting alerting;
    private final Function<String, Matcher> matchers;
    private final Predicate<String> names;
    private final AlertBounds bounds;
    private final AlertPool pool;
    private final ApiMetrics metrics;

    /// Alerts of this pipeline.
    ///
    /// @param matchers reads one matcher, and throws IllegalArgumentException
    /// @param names which names posted labels may have
    /// @param bounds of one alert
    /// @param pool shares labels and annotations with the alerts already stored
    public AlertsResource(
            Alerting alerting,
            Function<String, Matcher> matchers,
            Predicate<String> names,
            AlertBounds bounds,
            AlertPool pool,
            ApiMetrics metrics) {
        this.alerting = alerting;
        this.matchers = matchers;
        this.names = names;
        this.bounds = bounds;
        this.pool = pool;
        this.metrics = metrics;
    }

    /// The alerts that have not ended, sorted by fingerprint.
    @GET
    public Response list(@Context UriInfo uri) throws InterruptedException {
        var filters = new Filters(uri.getQueryParameters(), matchers);
        return AlertWriter.alerts(alerting.alerts(filters.alerts()));
    }

    /// Stores the valid alerts and reports the others. Exceeding an alert limit is also a 400,
    /// because generated clients such as amtool show no message for other statuses.
    @POST
    public Response post(InputStream body) throws IOException, InterruptedException {
        var posted =
                AlertPosts.read(
                        body, alerting::now, alerting.resolveTimeout(), names, bounds, pool);
        List<Alert> alerts = posted.alerts();
        metrics.received(alerts, alerting.now());
        metrics.refused(posted.refusals());
        int leftOut = alerts.isEmpty() ? 0 : alerting.put(alerts);
        List<String> problems = posted.refusals().lines();
        if (leftOut > 0) {
            problems.add(Refusals.noRoom(leftOut, alerts.size()));
        }
        if (!problems.isEmpty()) {
            throw ApiException.handler(400, String.join("\n", problems));
        }
        return Response.ok().build();
    }
}
