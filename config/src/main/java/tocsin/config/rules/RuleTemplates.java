package tocsin.config.rules;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.Functions;
import tocsin.gotemplate.Limits;
import tocsin.gotemplate.TemplateException;
import tocsin.gotemplate.TemplateSet;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Value;
import tocsin.labels.Labels;
import tocsin.promql.HiddenLabels;
import tocsin.promql.eval.Engine;
import tocsin.promql.eval.Result;
import tocsin.promql.histogram.HistogramText;
import tocsin.promql.value.FloatHistogram;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleGroupSpec;
import tocsin.rules.TemplateExpander;
import tocsin.rules.group.SourceGroups;

/// Expands the templates in the labels and annotations of rules. Parsed templates are cached, up to
/// a limit. Thread-safe.
public final class RuleTemplates implements TemplateExpander {
  private static final int MAX_CACHED = 10_000;
  private static final String PREAMBLE =
      "{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}"
          + "{{$externalURL := .ExternalURL}}{{$value := .Value}}";
  private static final GoType DATA =
      GoType.struct(
              "struct { Labels map[string]string; ExternalLabels map[string]string;"
                  + " ExternalURL string; Value float64 }",
              List.of("Labels", "ExternalLabels", "ExternalURL", "Value"))
          .build();

  private final TemplateQueries queries;
  private final String externalUrl;
  private final Supplier<Labels> externalLabels;
  private final Functions functions;
  private final Map<Parsed, TemplateSet> kept;

  /// Creates templates whose `query` function uses this engine.
  public RuleTemplates(Engine engine, String externalUrl, Labels externalLabels) {
    this(TemplateQueries.of(engine), externalUrl, () -> externalLabels);
  }

  /// Creates templates whose `query` function uses `queries`.
  ///
  /// @param externalLabels supplies the current external labels
  public RuleTemplates(
      TemplateQueries queries, String externalUrl, Supplier<Labels> externalLabels) {
    this.queries = queries;
    this.externalUrl = externalUrl;
    this.externalLabels = externalLabels;
    this.functions = Functions.BUILT_IN.with(RuleFunctions.all(externalUrl));
    this.kept = new ConcurrentHashMap<>();
  }

  private RuleTemplates(RuleTemplates all, TemplateQueries queries, Labels source) {
    this.queries = queries;
    this.externalUrl = all.externalUrl;
    this.externalLabels =
        source.isEmpty()
            ? all.externalLabels
            : () -> {
              var labels = all.externalLabels.get().toBuilder();
              source.forEachLabel(labels::set);
              return labels.build();
            };
    this.functions = all.functions;
    this.kept = all.kept;
  }

  /// In a group with a scope, `query` is confined, and the team's name is never a template.
  @Override
  public TemplateExpander templatesOf(RuleGroupSpec group) {
    if (group.scope().isEmpty()) {
      return group.extensions().equals(RuleGroupSpec.Extensions.NONE)
          ? this
          : new RuleTemplates(this, queries.queriesOf(group), Labels.EMPTY);
    }
    Labels source = SourceGroups.sourceOf(group);
    var teams = new ArrayList<>(group.scope().get().values());
    teams.addAll(source.toMap().values());
    var confined = new RuleTemplates(this, queries.queriesOf(group), source);
    if (!SourceGroups.isOfTenant(group)) {
      return (text, data) -> teams.contains(text) ? text : confined.expand(text, data);
    }
    // A template that names the tenant's label sees it, as that of any other team does.
    String label = group.scope().get().label();
    TemplateExpander labelled = templatesOf(group.inFile(""));
    return (text, data) ->
        HiddenLabels.isNamed(label, text) || teams.contains(text)
            ? labelled.expand(
                text,
                new Data(
                    data.rule(),
                    data.labels().has(label) && group.sourceTenants().isEmpty()
                        ? data.labels()
                        : data.labels().with(label, teams.getFirst()),
                    data.serverLabels(),
                    data.value(),
                    data.histogram(),
                    data.atMillis()))
            : confined.expand(text, data);
  }

  /// Extends a syntax check for expressions to templates.
  public static ExpressionSyntax checking(ExpressionSyntax expressions) {
    Functions functions = Functions.BUILT_IN.with(RuleFunctions.all(""));
    return new ExpressionSyntax() {
      @Override
      public void check(String text) {
        expressions.check(text);
      }

      @Override
      public ExpressionSyntax ofGroup(
          String file, String group, RuleGroupSpec.Extensions extensions) {
        return expressions.ofGroup(file, group, extensions);
      }

      @Override
      public boolean quotesLogs(String template) {
        return template.contains("logs") && !parsesWithoutLogs(template);
      }

      @Override
      public void checkTemplate(String alert, String text) {
        try {
          TemplateSet.of(functions).with("__alert_" + alert, withPreamble(text));
        } catch (TemplateException e) {
          throw new IllegalArgumentException(e.getMessage(), e);
        }
      }
    };
  }

  private static boolean parsesWithoutLogs(String template) {
    var others = new HashMap<>(RuleFunctions.all(""));
    others.remove("logs");
    try {
      TemplateSet.of(Functions.BUILT_IN.with(others)).with("", withPreamble(template));
      return true;
    } catch (TemplateException _) {
      return false;
    }
  }

  private record Parsed(String name, String text) {}

  @Override
  public String expand(String text, Data data) {
    if (!text.contains("{{")) {
      return text;
    }
    String name = "__alert_" + data.rule();
    try {
      TemplateSet set = parsed(new Parsed(name, text));
      return set.execute(name, value(text, data), bound(data.atMillis()), Limits.DEFAULT);
    } catch (TemplateException e) {
      return "<error expanding template: error executing template "
          + name
          + ": "
          + e.getMessage()
          + ">";
    }
  }

  private TemplateSet parsed(Parsed template) throws TemplateException {
    TemplateSet known = kept.get(template);
    if (known == null) {
      known = TemplateSet.of(functions).with(template.name(), withPreamble(template.text()));
      if (kept.size() < MAX_CACHED) {
        kept.put(template, known);
      }
    }
    return known;
  }

  /// Other templates keep Prometheus's preamble and data, which show in error messages.
  private static String withPreamble(String text) {
    return PREAMBLE
        + (VmalertTemplates.usesVariables(text) ? VmalertTemplates.PREAMBLE : "")
        + text;
  }

  private Value value(String text, Data data) {
    var external = data.serverLabels().toBuilder();
    externalLabels.get().forEachLabel(external::set);
    Value[] fields = {
      map(data.labels()),
      map(external.build()),
      Value.of(externalUrl),
      number(data.value(), data.histogram())
    };
    return VmalertTemplates.usesVariables(text)
        ? VmalertTemplates.data(fields)
        : Value.Struct.of(DATA, fields);
  }

  private static Value map(Labels labels) {
    var map = new LinkedHashMap<String, Value>();
    labels.forEachLabel((name, value) -> map.put(name, Value.of(value)));
    return Value.ofMap(map, GoType.STRING_MAP);
  }

  private static Value number(double value, @Nullable FloatHistogram histogram) {
    return histogram == null ? Value.of(value) : Value.of(HistogramText.text(histogram));
  }

  /// Binds the functions that depend on the evaluation time.
  private Functions bound(long atMillis) {
    return functions.with(
        Map.of(
            "query",
            GoFunction.of(args -> query(RuleFunctions.text(args[0]), atMillis), GoType.STRING),
            "now",
            GoFunction.of(_ -> Value.of(atMillis / 1e3))));
  }

  private Value query(String text, long atMillis) throws FunctionException {
    Result.Value result;
    try {
      result = queries.instant(text, atMillis);
    } catch (TemplateQueries.QueryFailedException e) {
      throw new FunctionException(String.valueOf(e.getMessage()));
    }
    return switch (result) {
      case Result.Value.Vector(var samples) -> samples(samples);
      case Result.Value.Scalar(long at, double value) ->
          samples(List.of(new Result.Sample(Labels.EMPTY, at, value, null)));
      case Result.Value.Text _, Result.Value.Matrix _ ->
          throw new FunctionException("query result is not a vector or scalar");
    };
  }

  private static Value samples(List<Result.Sample> samples) {
    var all = new ArrayList<Value>(samples.size());
    for (Result.Sample sample : samples) {
      all.add(
          Value.Struct.of(
              RuleFunctions.SAMPLE,
              map(sample.labels()),
              number(sample.value(), sample.histogram())));
    }
    return new Value.Seq(all, RuleFunctions.SAMPLES);
  }
}
