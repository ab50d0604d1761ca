package tocsin.server.rulecheck;

import java.util.Locale;
import java.util.Optional;
import tocsin.reason.Reason;
import tocsin.yaml.Diagnostic;

/// A way in which a valid rule does not do what its author meant. Codes are stable.
public enum Mistake {
  /// No input makes a condition true.
  NEVER_TRUE(Reason.CONDITION_FALSE),
  /// An alerting rule fires whatever the values of its input are.
  ALWAYS_FIRES(Reason.FIRING),
  /// A label prints the value, so each new value is another alert.
  VALUE_IN_LABEL(Reason.PENDING_RESET),
  /// A threshold applies to all that a counter has ever counted.
  COUNTER_WITHOUT_RATE(Reason.FIRING),
  /// Counters are added up before their resets are taken out.
  RATE_OF_SUM(Reason.FIRING),
  /// A join will fail as soon as its conditions hold.
  DUPLICATE_MATCH(Reason.RULE_FAILED);

  /// Where the mistake leaves the rule.
  private final Reason outcome;

  Mistake(Reason outcome) {
    this.outcome = outcome;
  }

  /// The name in JSON, in comments and on the command line.
  public String code() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  RuleMistake found(Diagnostic diagnostic) {
    return new RuleMistake(false, outcome, diagnostic, Optional.of(this));
  }
}
