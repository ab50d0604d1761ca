package tocsin.rules;

import java.util.Arrays;
import java.util.Optional;

/// The language of a `query` storage. Only PromQL is parsed; the others are passed on as written.
public enum QueryLanguage {
  /// Prometheus's.
  PROMQL,
  /// VictoriaMetrics's superset of PromQL.
  METRICSQL,
  /// VictoriaLogs's.
  LOGSQL,
  /// Loki's.
  LOGQL;

  /// The language with this name, in any case.
  public static Optional<QueryLanguage> named(String name) {
    return Arrays.stream(values()).filter(each -> each.name().equalsIgnoreCase(name)).findFirst();
  }

  /// Whether it queries logs.
  public boolean readsLogs() {
    return this == LOGSQL || this == LOGQL;
  }
}
