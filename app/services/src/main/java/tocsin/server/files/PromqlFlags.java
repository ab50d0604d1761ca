package tocsin.server.files;

import java.time.Duration;
import java.util.Collection;
import java.util.function.Supplier;
import tocsin.promql.eval.EngineOptions;
import tocsin.promql.parse.ParserOptions;

/// The flags that decide what a PromQL expression means, for a member and for the commands.
///
/// @param lookback `--query.lookback-delta`
/// @param features the values of `--enable-feature`
public record PromqlFlags(Duration lookback, Collection<String> features) {
  /// The syntax that these flags allow.
  public ParserOptions syntax() {
    return new ParserOptions(
        features.contains("promql-experimental-functions"),
        true,
        true,
        features.contains("promql-binop-fill-modifiers"));
  }

  /// How an engine evaluates under these flags.
  ///
  /// @param subqueryStep the global evaluation interval
  public EngineOptions engineOptions(Supplier<Duration> subqueryStep) {
    return new EngineOptions(
        syntax(),
        lookback,
        subqueryStep,
        features.contains("promql-delayed-name-removal"),
        features.contains("use-start-timestamps"),
        features.contains("type-and-unit-labels"));
  }
}
