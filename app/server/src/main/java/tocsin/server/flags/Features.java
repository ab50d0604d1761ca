package tocsin.server.flags;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.labels.MatcherParser;

/// The values of `--enable-feature`. Upstream features without a meaning here are accepted too, so
/// that existing command lines work.
final class Features {
  private static final String CLASSIC = "classic-mode";
  private static final String STRICT = "utf8-strict-mode";
  private static final Set<String> KNOWN =
      Set.of(
          "receiver-name-in-metrics",
          CLASSIC,
          STRICT,
          "auto-gomemlimit",
          "auto-gomaxprocs",
          "alert-names-in-metrics",
          "group-key-in-metrics",
          "event-recorder",
          "created-timestamp-zero-ingestion",
          "promql-experimental-functions",
          "promql-duration-expr",
          "promql-extended-range-selectors",
          "promql-binop-fill-modifiers",
          "promql-delayed-name-removal",
          "use-start-timestamps",
          "type-and-unit-labels");

  /// Upstream features that are always on here, or that tune parts which Tocsin lacks.
  private static final Set<String> WITHOUT_EFFECT =
      Set.of(
          "concurrent-rule-eval",
          "delayed-compaction",
          "exemplar-storage",
          "extra-scrape-metrics",
          "fast-startup",
          "histograms-st-encoding",
          "memory-snapshot-on-shutdown",
          "metadata-wal-records",
          "muted-alerts-in-nflog",
          "native-histograms",
          "old-ui",
          "ooo-native-histograms",
          "otlp-deltatocumulative",
          "promql-unquoted-utf8-names",
          "st-synthesis",
          "use-uncached-io",
          "xor2-encoding");

  /// Prometheus's features that would change what users see, with what to do instead.
  private static final Map<String, String> UNSUPPORTED =
      Map.of(
          "auto-reload-config", "set --config.auto-reload-interval",
          "otlp-native-delta-ingestion", "delta points are added up, and stored as counters",
          "promql-per-step-stats", "query statistics have totals only",
          "search-api", "use /api/v1/labels and /api/v1/label/NAME/values",
          "st-storage", "use created-timestamp-zero-ingestion");

  private Features() {}

  /// Parses comma-separated lists.
  ///
  /// @throws IllegalArgumentException if a name is unknown
  static Set<String> read(List<String> lists) {
    String list = lists.stream().filter(each -> !each.isEmpty()).collect(Collectors.joining(","));
    if (list.isEmpty()) {
      return Set.of();
    }
    for (String name : list.split(",", -1)) {
      if (!KNOWN.contains(name)
          && !WITHOUT_EFFECT.contains(name)
          && !UNSUPPORTED.containsKey(name)) {
        throw new IllegalArgumentException("Unknown option '" + name + "' for --enable-feature");
      }
    }
    return Set.copyOf(Arrays.asList(list.split(",", -1)));
  }

  /// Returns a warning for each feature that Tocsin lacks. Refusing it would stop all paging.
  static Stream<String> warnings(Set<String> names) {
    return names.stream()
        .filter(UNSUPPORTED::containsKey)
        .sorted()
        .map(name ->
            "--enable-feature=%s is not supported, and has no effect; %s"
                .formatted(name, UNSUPPORTED.get(name)));
  }

  /// Returns the matcher syntax.
  ///
  /// @throws IllegalArgumentException if both modes are enabled
  static MatcherParser.Mode matchers(Set<String> names) {
    if (names.contains(CLASSIC)) {
      if (names.contains(STRICT)) {
        throw new IllegalArgumentException("cannot have both classic and UTF-8 modes enabled");
      }
      return MatcherParser.Mode.CLASSIC;
    }
    return names.contains(STRICT) ? MatcherParser.Mode.UTF8 : MatcherParser.Mode.FALLBACK;
  }
}
