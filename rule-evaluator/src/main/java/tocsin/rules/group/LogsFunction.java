package tocsin.rules.group;

import java.util.function.Supplier;

/// The template function `logs`. Only the rule engine knows which alerts start to fire, so it binds
/// the function while it expands their annotations. Anywhere else the function has no lines.
@FunctionalInterface
public interface LogsFunction {
  ScopedValue<LogsFunction> BOUND = ScopedValue.newInstance();

  /// The lines as one text; empty after a failure.
  String lines(String query, long limit);

  static LogsFunction current() {
    return BOUND.orElse((_, _) -> "");
  }

  /// Expands a template with this function.
  default String during(Supplier<String> expansion) {
    return ScopedValue.where(BOUND, this).call(expansion::get);
  }
}
