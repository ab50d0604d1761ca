package tocsin.server.api.alertmanager;

import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;

import tocsin.alert.Alert;
import tocsin.alert.AlertPool;
import tocsin.server.http.ErrorShape;
import tocsin.server.http.FastPathHandler;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.function.Predicate;

/// `POST /api/v2/alerts`.
public final class AlertPostHandler implements FastPathHandler {
    static final String PATH = "/api/v2/alerts";

    private final Alerting alerting;
    private final Predicate<String> names;
    private final AlertBounds bounds;
    private final AlertPool pool;
    private final ApiMetrics metrics;

    /// Posts alerts to this pipeline.
    ///
    /// @param names which names posted labels may have
    /// @param bounds of one alert
    /// @param pool shares labels and annotations with the alerts already stored
    public AlertPostHandler(
            Alerting alerting,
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
    public String path() {
        return PATH;
    }

    @Override
    public ErrorShape errorShape() {
        return new Conventions();
    }

    @Override
    public void checkHeaders(HttpFields request) {
        Conventions.checkAccept(String.join(",", request.getValuesList(HttpHeader.ACCEPT)));
        Conventions.checkContentType(request.get(HttpHeader.CONTENT_TYPE));
    }

    @Override
    public void addHeaders(HttpFields request, HttpFields.Mutable response) {
        Conventions.addHeaders(request.contains(HttpHeader.ORIGIN), response::put);
    }

    /// Stores the valid alerts and reports the others. Exceeding an alert limit is also a 400,
    /// because generated clients such as amtool show no message for other statuses.
    @Override
    public void post(InputStream body) throws IOException, InterruptedException {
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
    }
}
