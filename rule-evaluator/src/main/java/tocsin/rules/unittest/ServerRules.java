package tocsin.rules.unittest;

import java.time.Instant;
import java.util.List;
import tocsin.promql.source.SeriesSource;
import tocsin.rules.RuleGroupSpec;

/// Makes a rule test evaluate as a configured server would. The destination of a test's alerts may
/// implement it.
public interface ServerRules {
  /// Takes the test's series, once, and returns them as rules read them.
  SeriesSource attach(SeriesSource series);

  /// The groups to evaluate at a time, in order.
  List<RuleGroupSpec> groups(List<RuleGroupSpec> written, Instant at);

  /// The time of the last assertion.
  Instant end();
}
