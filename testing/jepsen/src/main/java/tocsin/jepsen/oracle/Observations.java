package tocsin.jepsen.oracle;

import com.fasterxml.jackson.databind.JsonNode;

import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.WebhookSink;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/// Reads what the oracle, the members and the receiver saw into a history.
record Observations(History history) {
    static JsonNode query(Function<String, URI> server, String expression, Instant at) {
        return Http.get(
                        server.apply(
                                "/api/v1/query?time="
                                        + at
                                        + "&query="
                                        + URLEncoder.encode(expression, StandardCharsets.UTF_8)))
                .required()
                .json()
                .at("/data/result");
    }

    /// An alert fires for as long as its `ALERTS` series has samples. Gaps of a few seconds are
    /// evaluations that a busy oracle skipped.
    void readOracle(Scraper oracle) {
        Instant now = Instant.now();
        for (JsonNode series : query(oracle::uri, "ALERTS{alertstate='firing'}[1d]", now)) {
            String alert = series.at("/metric/alertname").asText();
            List<Instant> times =
                    series.path("values")
                            .valueStream()
                            .map(sample ->
                                    Instant.ofEpochMilli((long) (sample.path(0).asDouble() * 1000)))
                            .toList();
            for (int i = 0; i < times.size(); i++) {
                Instant at = times.get(i);
                if (i == 0 || isGap(times.get(i - 1), at)) {
                    add(at, OracleChecker.EXPECTED, "firing", alert, "");
                }
                if (isGap(at, i + 1 < times.size() ? times.get(i + 1) : now)) {
                    add(at.plusSeconds(1), OracleChecker.EXPECTED, "resolved", alert, "");
                }
            }
        }
    }

    private static boolean isGap(Instant from, Instant to) {
        return from.plusSeconds(7).isBefore(to);
    }

    void readNotifications(WebhookSink sink) {
        sink.pages()
                .forEach(page ->
                        page.alerts()
                                .forEach(alert ->
                                        add(
                                                page.at(),
                                                OracleChecker.NOTIFIED,
                                                alert.status(),
                                                alert.name(),
                                                "")));
    }

    void readTimers(Member member) {
        for (JsonNode alert :
                Http.get(member.uri("/api/v1/alerts")).required().json().at("/data/alerts")) {
            String name = alert.at("/labels/alertname").asText();
            if (name.startsWith("Pending")) {
                add(
                        Instant.now(),
                        OracleChecker.TIMERS,
                        "read",
                        name,
                        alert.path("activeAt").asText());
            }
        }
    }

    void readSamples(Member member, Instant until) {
        for (String metric : List.of("service_up", "requests_total", "heartbeat", "filler")) {
            add(
                    Instant.now(),
                    OracleChecker.COPIES,
                    "read",
                    metric,
                    query(member::uri, "sum(count_over_time(" + metric + "[1d]))", until)
                            .at("/0/value/1")
                            .asText());
        }
    }

    private void add(Instant at, String workload, String kind, String key, String detail) {
        history.add(new Event(at, workload, kind, Outcome.OK, "", key, detail));
    }
}
