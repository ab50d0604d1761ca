package tocsin.rules;

/// The outcome of a rule's last evaluation.
public enum RuleHealth {
  /// Not evaluated yet.
  UNKNOWN("unknown"),
  /// The evaluation succeeded.
  OK("ok"),
  /// The query failed, or the storage rejected its result.
  ERROR("err");

  private final String word;

  RuleHealth(String word) {
    this.word = word;
  }

  /// The value in the Prometheus API.
  public String word() {
    return word;
  }
}
