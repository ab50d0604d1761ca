package tocsin.gotemplate.value;

import java.util.List;

/// A function or method. A receiver is passed first and is not listed in `parameters`.
///
/// @param variadic whether the last parameter repeats
/// @param results the number of results in Go, without an error; only functions with one can be
///   called
public record GoFunction(List<GoType> parameters, boolean variadic, int results, Body body) {
  /// The implementation, which receives type-checked arguments.
  @FunctionalInterface
  public interface Body {
    /// The result.
    Value call(Value[] arguments) throws FunctionException;
  }

  /// Copies the list.
  public GoFunction {
    parameters = List.copyOf(parameters);
  }

  /// A function with a fixed number of parameters.
  public static GoFunction of(Body body, GoType... parameters) {
    return new GoFunction(List.of(parameters), false, 1, body);
  }

  /// A function whose last parameter may repeat.
  public static GoFunction variadic(Body body, GoType... parameters) {
    return new GoFunction(List.of(parameters), true, 1, body);
  }

  /// A Go method that templates cannot call because it has several results.
  public static GoFunction withResults(int results) {
    return new GoFunction(List.of(), false, results, _ -> Value.NOTHING);
  }
}
