package tocsin.server.api.prometheus;

import com.fasterxml.jackson.core.JsonGenerator;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import tocsin.json.GoJson;
import tocsin.labels.Labels;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleSpec;

/// Writes rules as JSON.
final class RuleWriter {
  private static final String NEVER = "0001-01-01T00:00:00Z";

  private RuleWriter() {}

  static void group(JsonGenerator json, RuleGroupView group, boolean withoutAlerts)
      throws IOException {
    json.writeStartObject();
    json.writeStringField("name", group.spec().name());
    json.writeStringField("file", group.spec().file());
    json.writeArrayFieldStart("rules");
    for (RuleView rule : group.rules()) {
      json.writeStartObject();
      switch (rule.spec()) {
        case RuleSpec.Alerting spec -> alerting(json, rule, spec, withoutAlerts);
        case RuleSpec.Recording spec -> recording(json, rule, spec);
      }
      lastEvaluation(
          json,
          rule.lastEvaluation(),
          slot -> startedHere(rule, slot).or(() -> started(group, slot)));
      json.writeStringField(
          "type", rule.spec() instanceof RuleSpec.Alerting ? "alerting" : "recording");
      json.writeEndObject();
    }
    json.writeEndArray();
    seconds(json, "interval", group.interval());
    json.writeNumberField("limit", group.spec().limit());
    seconds(json, "evaluationTime", group.lastDuration());
    lastEvaluation(json, group.lastEvaluation(), slot -> started(group, slot));
    json.writeEndObject();
  }

  /// Prometheus reports when an evaluation began. Here that is a settle time after the time that it
  /// was scheduled for, which its results have.
  private static void lastEvaluation(
      JsonGenerator json, Optional<Instant> slot, Function<Instant, Optional<Instant>> start)
      throws IOException {
    json.writeStringField("lastEvaluation", time(slot.flatMap(start).or(() -> slot)));
    json.writeStringField("lastScheduled", time(slot));
  }

  /// When an evaluation began on the group's owner, or else on this member.
  private static Optional<Instant> started(RuleGroupView group, Instant slot) {
    return group.ticks().stream()
        .filter(tick -> tick.slot().equals(slot))
        .findFirst()
        .map(tick -> slot.plus(tick.lateness()))
        .or(() ->
            group.rules().stream().flatMap(rule -> startedHere(rule, slot).stream()).findFirst());
  }

  private static Optional<Instant> startedHere(RuleView rule, Instant slot) {
    return rule.history().evaluations().stream()
        .filter(each -> each.due().equals(slot))
        .findFirst()
        .map(RuleGroupView.EvaluationView::started);
  }

  private static void alerting(
      JsonGenerator json, RuleView rule, RuleSpec.Alerting spec, boolean withoutAlerts)
      throws IOException {
    json.writeStringField("state", rule.state());
    json.writeStringField("name", spec.name());
    json.writeStringField("query", rule.query());
    seconds(json, "duration", spec.holdFor());
    seconds(json, "keepFiringFor", spec.keepFiringFor());
    json.writeFieldName("labels");
    texts(json, spec.labels());
    json.writeFieldName("annotations");
    texts(json, spec.annotations());
    json.writeFieldName("alerts");
    if (withoutAlerts) {
      json.writeNull();
    } else {
      alerts(json, rule.alerts());
    }
    outcome(json, rule);
  }

  private static void recording(JsonGenerator json, RuleView rule, RuleSpec.Recording spec)
      throws IOException {
    json.writeStringField("name", spec.name());
    json.writeStringField("query", rule.query());
    json.writeFieldName("labels");
    texts(json, spec.labels());
    outcome(json, rule);
  }

  private static void outcome(JsonGenerator json, RuleView rule) throws IOException {
    json.writeStringField("health", rule.health());
    if (!rule.lastError().isEmpty()) {
      json.writeStringField("lastError", rule.lastError());
    }
    seconds(json, "evaluationTime", rule.lastDuration());
  }

  static void alerts(JsonGenerator json, List<RuleAlert> alerts) throws IOException {
    json.writeStartArray();
    for (RuleAlert alert : alerts) {
      json.writeStartObject();
      json.writeFieldName("labels");
      labels(json, alert.labels());
      json.writeFieldName("annotations");
      labels(json, alert.annotations());
      if (alert.state().isPresent()) {
        state(json, alert.state().get());
      }
      json.writeStringField("value", Numbers.exponent(alert.value()));
      json.writeEndObject();
    }
    json.writeEndArray();
  }

  private static void state(JsonGenerator json, AlertState state) throws IOException {
    String word =
        switch (state) {
          case AlertState.Pending _ -> "pending";
          case AlertState.Firing _ -> "firing";
          case AlertState.Resolved _ -> "inactive";
        };
    json.writeStringField("state", word);
    json.writeStringField("activeAt", state.activeAt().toString());
    if (state instanceof AlertState.Firing firing && firing.keptSince().isPresent()) {
      json.writeStringField("keepFiringSince", firing.keptSince().get().toString());
    }
  }

  static void labels(JsonGenerator json, Labels labels) throws IOException {
    GoJson.PROMETHEUS_LABELS.applyTo(json);
    json.writeStartObject();
    for (int i = 0; i < labels.size(); i++) {
      json.writeStringField(labels.name(i), labels.value(i));
    }
    json.writeEndObject();
    GoJson.PROMETHEUS.applyTo(json);
  }

  private static void texts(JsonGenerator json, Map<String, String> texts) throws IOException {
    labels(json, Labels.of(texts));
  }

  static void seconds(JsonGenerator json, String field, Duration duration) throws IOException {
    json.writeFieldName(field);
    json.writeNumber(Numbers.json(duration.toNanos() / 1e9));
  }

  private static String time(Optional<Instant> instant) {
    return instant.map(Instant::toString).orElse(NEVER);
  }
}
