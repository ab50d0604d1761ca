package tocsin.server.rulecheck;

import java.util.Optional;
import tocsin.reason.Reason;
import tocsin.server.explain.Cause;
import tocsin.yaml.Diagnostic;

/// A problem of one rule.
///
/// @param isError whether it keeps the rule from working, as opposed to being suspicious
/// @param mistake present if it is in the rule's logic, which fails a check only on request
public record RuleMistake(
    boolean isError, Reason reason, Diagnostic diagnostic, Optional<Mistake> mistake) {
  RuleMistake(boolean isError, Cause cause) {
    this(isError, cause.reason(), Diagnostic.of(cause.text()), Optional.empty());
  }

  static RuleMistake error(Cause cause) {
    return new RuleMistake(true, cause);
  }

  static RuleMistake warning(Cause cause) {
    return new RuleMistake(false, cause);
  }

  public Cause cause() {
    return new Cause(reason, diagnostic.text());
  }

  public String severity() {
    return isError ? "error" : "warning";
  }

  /// The name in JSON, in comments and on the command line.
  public String code() {
    return mistake.map(Mistake::code).orElse(reason.code());
  }
}
