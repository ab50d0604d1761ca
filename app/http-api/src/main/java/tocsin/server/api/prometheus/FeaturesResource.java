package tocsin.server.api.prometheus;

import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Function;
import tocsin.promql.ast.Functions;
import tocsin.promql.ast.Operator;
import tocsin.promql.parse.ParserOptions;
import tocsin.server.http.Scoped;
import tocsin.server.http.Scoping;

/// `/features`: the capabilities of this server.
@Path("/api/v1/features")
@Scoped(Scoping.SHARED)
public final class FeaturesResource {
  private static final String API =
      "exclude_alerts format_query label_values_match labels_limit parse_query post_queries"
          + " query_exemplars query_stats query_warnings remote_read remote_write_receiver"
          + " rules_pagination series_limit time_range_labels time_range_series";
  private static final String RULES =
      "alert_annotations concurrent_evaluation concurrent_rule_eval keep_firing_for"
          + " labels_on_groups limit query_offset";
  private static final String LANGUAGE =
      "at_modifier bool by group_left group_right ignoring negative_offset offset on"
          + " per_query_lookback_delta subqueries unquoted_utf8_names without";
  private static final String TEMPLATES =
      "args externalURL first graphLink humanize humanize1024 humanizeDuration"
          + " humanizePercentage humanizeTimestamp label match parseDuration pathPrefix"
          + " query reReplaceAll safeHtml sortByLabel stripDomain stripPort strvalue"
          + " tableLink title toDuration toLower toTime toUpper urlQueryEscape value";

  private final Map<String, Map<String, Boolean>> features = new TreeMap<>();

  /// Creates the resource.
  ///
  /// @param enabled the values of `--enable-feature`
  /// @param adminApi whether samples may be deleted
  /// @param otlp whether the OTLP receiver is enabled
  public FeaturesResource(
      ParserOptions options, Set<String> enabled, boolean adminApi, boolean otlp) {
    language(options);
    all("api", API);
    all("rules", RULES);
    all("tsdb", "exemplar_storage exemplars native_histograms out_of_order");
    all("templating_functions", TEMPLATES);
    category("api").put("admin", adminApi);
    category("otlp_receiver").put("otlp", otlp);
    category("api").put("otlp_write_receiver", otlp);
    category("otlp_receiver").put("delta_conversion", otlp);
    category("otlp_receiver").put("native_delta_ingestion", false);
    category("promql").put("delayed_name_removal", enabled.contains("promql-delayed-name-removal"));
    category("promql").put("type_and_unit_labels", enabled.contains("type-and-unit-labels"));
    category("scrape").put("scrape", false);
    category("service_discovery_providers");
    category("prometheus").put("alertmanager", true);
    category("ui").put("graph", true);
  }

  private void language(ParserOptions options) {
    boolean experimental = options.experimentalFunctions();
    Map<String, Boolean> functions = category("promql_functions");
    for (Function function : Functions.all()) {
      functions.put(function.name(), experimental || !function.experimental());
    }
    Map<String, Boolean> operators = category("promql_operators");
    for (Operator operator : Operator.values()) {
      operators.put(operator.symbol(), true);
    }
    for (Aggregator aggregator : Aggregator.values()) {
      operators.put(aggregator.word(), experimental || !aggregator.isExperimental());
    }
    all("promql_operators", "@ =~ !~");
    all("promql", LANGUAGE);
    Map<String, Boolean> language = category("promql");
    language.put("anchored", options.extendedSelectors());
    language.put("smoothed", options.extendedSelectors());
    for (String name : List.of("fill", "fill_left", "fill_right", "fill_modifiers")) {
      language.put(name, options.fillModifiers());
    }
    language.put("per_step_stats", false);
    language.put("duration_expr", options.durationExpressions());
  }

  private Map<String, Boolean> category(String name) {
    return features.computeIfAbsent(name, _ -> new TreeMap<>());
  }

  private void all(String category, String names) {
    for (String name : names.split(" ", -1)) {
      category(category).put(name, true);
    }
  }

  /// Returns the features by category.
  @GET
  public Response get() {
    return Envelope.data(json -> JsonTree.write(json, features));
  }
}
