package tocsin.rules.evaluation;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.rules.AlertState;
import tocsin.rules.EvaluationException;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleSpec;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.group.LogExpression;
import tocsin.rules.group.LogsFunction;
import tocsin.rules.group.RuleGroup;
import tocsin.rules.state.AlertResult;
import tocsin.rules.state.AlertTemplates;

/// Puts log lines into the annotations of one evaluation's alerts. An annotation that calls `logs`
/// is expanded when its alert starts to fire, and then kept with the alert's replicated state.
/// Created on the rules loop, and used off it.
final class LogQuotes {
  private static final Logger LOG = LoggerFactory.getLogger(LogQuotes.class);

  private static final int MAX_ALERTS = 20;
  private static final int MAX_LINES = 10;
  private static final int MAX_LINE_BYTES = 1_000;
  private static final Duration MIN_WINDOW = Duration.ofMinutes(5);

  private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}&&[^\\t]]");

  /// The places within the mentions, links and code fences of chat services. A zero-width space
  /// there leaves them as text.
  private static final Pattern MARKUP =
      Pattern.compile(
          "(?<=<)(?=[!@#]|[a-zA-Z]+:)|(?<=@)(?=(?:all|channel|everyone|here)\\b)"
              + "|(?<=])(?=\\()|(?<=`)(?=`)");

  private final RuleGroup group;
  private final RuleSpec.Alerting rule;
  private final LogExpression source;
  private final Instant slot;
  private final RuleContext context;
  private final Map<Labels, RuleAlert> active = new HashMap<>();
  private Duration remaining;
  private int quoted;

  LogQuotes(
      RuleGroup group,
      RuleSpec.Alerting rule,
      LogExpression source,
      List<RuleAlert> active,
      Instant slot,
      RuleContext context) {
    this.group = group;
    this.rule = rule;
    this.source = source;
    this.slot = slot;
    this.context = context;
    this.remaining = context.timing().logLinesTimeout();
    active.forEach(alert -> this.active.put(alert.result(), alert));
  }

  /// Blocks.
  ///
  /// @param alerts one for each sample, expanded without lines
  List<AlertResult> addTo(
      List<AlertResult> alerts, List<Sample> samples, AlertTemplates templates) {
    var results = new ArrayList<AlertResult>(alerts.size());
    for (int i = 0; i < alerts.size(); i++) {
      AlertResult alert = alerts.get(i);

      results.add(alert.withAnnotations(annotations(alert, samples.get(i), templates)));
    }
    return results;
  }

  private Labels annotations(AlertResult alert, Sample sample, AlertTemplates templates) {
    Optional<RuleAlert> known = Optional.ofNullable(active.get(alert.result()));
    Optional<AlertState> before = known.flatMap(RuleAlert::state);
    var delays = new AlertState.Delays(rule.holdFor(), rule.keepFiringFor());
    if (!isFiring(AlertState.next(before, true, slot, delays))
        || (!isFiring(before) && ++quoted > MAX_ALERTS)) {
      return alert.annotations();
    }
    LabelsBuilder annotations = alert.annotations().toBuilder();
    rule.annotations()
        .forEach((name, text) -> {
          Supplier<String> expansion = () -> templates.annotation(text, sample, alert.result());
          if (!callsLogs(text, expansion)) {
            return;
          }
          LogsFunction logs = this::fetch;
          annotations.set(
              name,
              isFiring(before)
                  ? known.orElseThrow().annotations().get(name)
                  : logs.during(expansion));
        });
    return annotations.build();
  }

  private static boolean isFiring(Optional<AlertState> state) {
    return state.orElse(null) instanceof AlertState.Firing;
  }

  private static boolean callsLogs(String text, Supplier<String> expansion) {
    var called = new AtomicBoolean();
    LogsFunction probe =
        (_, _) -> {
          called.set(true);
          return "";
        };
    if (text.contains("logs")) {
      var _ = probe.during(expansion);
    }
    return called.get();
  }

  private String fetch(String query, long limit) {
    if (limit < 1 || !remaining.isPositive()) {
      return "";
    }
    Instant to = Instant.ofEpochMilli(group.sampleMillis(slot));
    Instant from = to.minus(Collections.max(List.of(group.interval(), MIN_WINDOW)));
    long started = context.loop().monotonicNanos();
    try {
      return source.lines(query, from, to, (int) Math.min(limit, MAX_LINES), remaining).stream()
          .map(LogQuotes::asText)
          .collect(Collectors.joining("\n"));
    } catch (EvaluationException e) {
      LOG.atWarn()
          .addKeyValue("group", group.key())
          .addKeyValue("rule", rule.name())
          .addKeyValue("err", e.getMessage())
          .log("Fetching log lines failed; the alert will be sent without them");
      return "";
    } finally {
      remaining = remaining.minusNanos(context.loop().monotonicNanos() - started);
    }
  }

  /// Anyone who can make a service log something writes these lines.
  private static String asText(String line) {
    String start = line.substring(0, Math.min(line.length(), MAX_LINE_BYTES + 1));
    String plain = MARKUP.matcher(CONTROL.matcher(start).replaceAll(" ")).replaceAll("\u200b");
    ByteBuffer bytes = ByteBuffer.allocate(MAX_LINE_BYTES);
    StandardCharsets.UTF_8
        .newEncoder()
        .onMalformedInput(CodingErrorAction.REPLACE)
        .encode(CharBuffer.wrap(plain), bytes, true);
    return StandardCharsets.UTF_8.decode(bytes.flip()).toString();
  }
}
