package tocsin.jepsen.oracle;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import tocsin.jepsen.oracle.Evidence.Alert;
import tocsin.jepsen.oracle.Evidence.Incident;
import tocsin.jepsen.oracle.Evidence.Series;
import tocsin.jepsen.process.Http;

/// Reads the results of a run from a member or the oracle.
///
/// @param delay how much later than the original samples the server's timestamps are
record Queries(Function<String, URI> server, Duration delay) {
  /// The HA pair's samples depend on the elected replica, so only its alerts are compared. So are
  /// only the notifications of alerts on old timestamps, whose series depend on the settle time.
  private static final String RESULTS =
      "{__name__=~'.+:.+|ALERTS',alertname!~'"
          + OracleRules.OLD_SPIKE
          + "|"
          + OracleRules.OLD_AGE
          + "'}";

  private static final String INPUT =
      "{job=~'prometheus|vmagent|otlp',__name__!~'filler|ALERTS.*'}";

  /// The number of series that an expression returns now.
  int count(String expression) {
    return get("/api/v1/query?", expression).size();
  }

  /// The stored samples between two times. Stale markers are not returned, so the results are also
  /// read at each step, where a missing marker shows as a value.
  Series series(Instant start, Instant end, Duration step) {
    var all = new TreeMap<String, SortedMap<Instant, Double>>();
    for (String selector : List.of(RESULTS, INPUT)) {
      samples(selector, start, end).forEach(series -> all.put(name(series), values(series, start)));
    }
    String range =
        "/api/v1/query_range?start=%s&end=%s&step=%dms&"
            .formatted(start.plus(delay), end.plus(delay), step.toMillis());
    get(range, RESULTS).forEach(each -> all.put("latest " + name(each), values(each, start)));
    String filler = "sum by (job) (count_over_time(filler[" + step.toMillis() + "ms]))";
    get(range, filler).forEach(each -> all.put("filler " + name(each), values(each, start)));
    all.values().removeIf(Map::isEmpty);
    return new Series(all);
  }

  /// An alert fires for as long as its `ALERTS` series has a sample at every step.
  List<Incident> incidents(Instant start, Instant end, Duration step) {
    var incidents = new ArrayList<Incident>();
    for (JsonNode series : samples("ALERTS{alertstate='firing'}", start, end)) {
      JsonNode labels = series.path("metric");
      var alert = new Alert(labels.path("alertname").asText(), labels.path("instance").asText());
      SortedMap<Instant, Double> firing = values(series, start);
      for (Instant first : firing.keySet()) {
        if (!firing.containsKey(first.minus(step))) {
          Instant next = first;
          while (firing.containsKey(next)) {
            next = next.plus(step);
          }
          Optional<Instant> ended = Optional.of(next).filter(time -> !time.isAfter(end));
          incidents.add(new Incident(alert, first, ended));
        }
      }
    }
    incidents.sort(Comparator.comparing(Incident::start));
    return incidents;
  }

  /// The groups that did not run at their offset in every step between two times.
  List<String> irregularGroups(Instant start, Instant end, Phases phases) {
    var irregular = new ArrayList<String>();
    long step = phases.step().toMillis();
    for (int group = 0; group < Phases.GROUPS; group++) {
      long offset = phases.offset(group);
      String selector = OracleRules.EVALUATED + "{group='" + group + "'}";
      long evaluations =
          values(samples(selector, start, end).path(0), start).keySet().stream()
              .filter(time -> time.toEpochMilli() % step == offset)
              .count();
      long steps = Duration.between(start, end).dividedBy(phases.step());
      if (evaluations != steps) {
        irregular.add("group %d ran %d of %d times".formatted(group, evaluations, steps));
      }
    }
    return irregular;
  }

  private JsonNode samples(String selector, Instant start, Instant end) {
    long seconds = Duration.between(start, end).toSeconds() + 1;
    return get("/api/v1/query?time=" + end.plus(delay) + "&", selector + "[" + seconds + "s]");
  }

  private JsonNode get(String path, String expression) {
    String query = URLEncoder.encode(expression, StandardCharsets.UTF_8);
    return Http.get(server.apply(path + "query=" + query)).required().json().at("/data/result");
  }

  private static String name(JsonNode series) {
    var labels = new TreeMap<String, String>();
    series.path("metric").forEachEntry((name, value) -> labels.put(name, value.asText()));
    return Optional.ofNullable(labels.remove("__name__")).orElse("") + labels;
  }

  private SortedMap<Instant, Double> values(JsonNode series, Instant start) {
    var values = new TreeMap<Instant, Double>();
    for (JsonNode sample : series.path("values")) {
      values.put(
          Instant.ofEpochMilli(Math.round(sample.path(0).asDouble() * 1000)).minus(delay),
          Double.parseDouble(sample.path(1).asText().replace("Inf", "Infinity")));
    }
    return values.tailMap(start);
  }
}
