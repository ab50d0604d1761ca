package tocsin.promql.ast;

/// The result type of an expression.
public enum ValueType {
  /// A number for each step.
  SCALAR("scalar", "scalar"),
  /// Series with one sample for each step.
  VECTOR("vector", "instant vector"),
  /// Series with a range of samples.
  MATRIX("matrix", "range vector"),
  /// A string.
  STRING("string", "string");

  private final String word;
  private final String description;

  ValueType(String word, String description) {
    this.word = word;
    this.description = description;
  }

  /// The name in the API.
  public String word() {
    return word;
  }

  /// The name in error messages.
  public String description() {
    return description;
  }
}
