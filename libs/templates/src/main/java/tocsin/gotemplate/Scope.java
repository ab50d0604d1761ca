package tocsin.gotemplate;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.value.Value;

/// The dot and the variables of one block, linked to the enclosing block of the same template.
final class Scope {
  private final @Nullable Scope outer;
  private final Value dot;
  private @Nullable Map<String, Value> variables;

  private Scope(@Nullable Scope outer, Value dot) {
    this.outer = outer;
    this.dot = dot;
  }

  static Scope ofTemplate(Value argument) {
    return new Scope(null, argument);
  }

  Scope nested(Value newDot) {
    return new Scope(this, newDot);
  }

  Value dot() {
    return dot;
  }

  void declare(String name, Value value) {
    if (variables == null) {
      variables = HashMap.newHashMap(2);
    }
    variables.put(name, value);
  }

  /// The innermost scope that has the variable. The outermost one always has `$`.
  @Nullable Scope owner(String name) {
    if (variables != null && variables.containsKey(name)) {
      return this;
    }
    return outer != null ? outer.owner(name) : name.equals("$") ? this : null;
  }

  /// Reads a variable that this scope owns.
  Value get(String name) {
    return variables == null ? dot : variables.getOrDefault(name, dot);
  }
}
