package tocsin.server.cli.rules;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.EngineMetrics;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.eval.QueryException;
import tocsin.rules.RuleSpec;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.promql.PromqlExpressions;
import tocsin.server.cli.rules.RulesBeside.Input;

/// Makes up an hour of samples on which a rule has results.
final class RuleInputs {
  private static final int SERIES = 6;
  private static final List<String> LE = List.of("0.1", "0.5", "1", "5", "+Inf");
  private static final Pattern LISTED =
      Pattern.compile("\\b(?:by|on|ignoring|without|group_left|group_right)\\s*\\(([^()]*)\\)");

  private RuleInputs() {}

  /// Samples for each selector, the same for the same rule.
  static List<Input> of(RuleSpec rule) throws QueryException {
    var random = new Random(rule.expression().hashCode());
    Set<String> listed = new TreeSet<>();
    var lists = LISTED.matcher(rule.expression());
    while (lists.find()) {
      Stream.of(lists.group(1).split(",", -1))
          .map(String::strip)
          .filter(name -> name.matches("[a-zA-Z_]\\w*") && !name.equals("le"))
          .forEach(listed::add);
    }
    Map<Labels, Input> inputs = new LinkedHashMap<>();
    for (List<Matcher> selector : selectors(rule.expression())) {
      for (int i = 0; i < SERIES; i++) {
        Labels labels = labels(selector, listed, i, random);
        if (!labels.get(Labels.METRIC_NAME).isEmpty()) {
          add(inputs, labels, random);
        }
      }
    }
    if (rule.expression().contains("topk") || rule.expression().contains("bottomk")) {
      setApart(inputs);
    }
    return List.copyOf(inputs.values());
  }

  /// Avoids ties, which `topk` may break either way.
  private static void setApart(Map<Labels, Input> inputs) {
    double place = 0;
    for (Input input : inputs.values()) {
      place++;
      for (int i = 0; i < input.values().length; i++) {
        input.values()[i] += place / 1_024;
      }
    }
  }

  private static List<List<Matcher>> selectors(String expression) {
    var engine =
        new Engine(
            new MemorySeries(),
            EngineOptions.SERVER,
            Engine.Limits.SERVER,
            new EngineMetrics(new PrometheusRegistry()));
    return new PromqlExpressions(engine).compile(expression).selectors();
  }

  /// The first two series of all selectors share their unconstrained labels, so that joins match.
  private static Labels labels(
      List<Matcher> selector, Set<String> listed, int place, Random random) {
    var labels = new LabelsBuilder();
    listed.forEach(name -> labels.set(name, "v" + (place < 2 ? place : random.nextInt(3))));
    labels.set("instance", "v" + place % 3);
    for (Matcher matcher : selector) {
      if (matcher.type() == MatchType.EQUAL) {
        labels.set(matcher.name(), matcher.value());
      } else if (matcher.type() == MatchType.MATCHES) {
        String[] alternatives = matcher.value().split("\\|", -1);
        String one = alternatives[place % alternatives.length];
        labels.set(matcher.name(), one.replaceAll("[^\\w-]", ""));
      } else {
        labels.set(matcher.name(), "w" + place % 2);
      }
    }
    return labels.build();
  }

  private static void add(Map<Labels, Input> inputs, Labels labels, Random random) {
    String name = labels.get(Labels.METRIC_NAME);
    if (!name.endsWith("_bucket")) {
      boolean counts = name.matches(".*_(total|count|sum)");
      inputs.putIfAbsent(labels, new Input(labels, values(counts, 1, random)));
      return;
    }
    long seed = random.nextLong();
    for (int i = 0; i < LE.size(); i++) {
      Labels bucket = labels.with("le", LE.get(i));
      double[] values = values(true, i + 1, new Random(seed));
      inputs.putIfAbsent(bucket, new Input(bucket, values));
    }
  }

  private static double[] values(boolean counts, int times, Random random) {
    var values = new double[RulesBeside.MINUTES];
    // Prometheus 2 and 3 extrapolate differently near zero.
    double value = counts ? 1_000_000 : random.nextInt(3);
    for (int i = 1; i < values.length; i++) {
      boolean changes = random.nextInt(4) == 0;
      int step = random.nextInt(8);
      value = counts ? value + step : changes ? random.nextInt(3) : value;
      values[i] = value * times;
    }
    values[0] = Double.NaN;
    return values;
  }
}
