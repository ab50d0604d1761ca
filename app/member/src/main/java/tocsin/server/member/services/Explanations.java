package tocsin.server.member.services;

import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import tocsin.labels.Scope;
import tocsin.server.explain.ExplainService;
import tocsin.server.explain.ExplainSource;
import tocsin.server.explain.RuleSource;
import tocsin.server.explain.ScopedExplainSource;

/// Opens explanations and the history for one request. Use what it returns for the whole request,
/// so that its lookups are reused.
public final class Explanations {
  private final ExplainSource all;
  private final Function<Optional<Scope>, RuleSource> rules;

  /// @param rules the rules and queries of a scope
  public Explanations(ExplainSource all, Function<Optional<Scope>, RuleSource> rules) {
    this.all = all;
    this.rules = rules;
  }

  public Instant now() {
    return all.now();
  }

  /// The alerts and the history of a scope.
  public ExplainSource source(Optional<Scope> scope) {
    return ScopedExplainSource.of(all, scope);
  }

  /// Explains the alerts and rules of a scope.
  public ExplainService service(Optional<Scope> scope) {
    return new ExplainService(source(scope), rules.apply(scope));
  }
}
