package tocsin.gotemplate;

import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Quotes;
import tocsin.gotemplate.value.Value;

/// A function, or a method bound to its receiver.
record Callee(String name, GoFunction function, @Nullable Value receiver) {
  void checkSignature(Run run, int given, int written) throws TemplateException {
    int required = function.parameters().size() - (function.variadic() ? 1 : 0);
    if (given < required || (given > required && !function.variadic())) {
      String counts =
          function.variadic()
              ? "at least " + required + " got " + written
              : required + " got " + given;
      throw run.failure("wrong number of args for " + name + ": want " + counts);
    }
    if (function.results() > 1) {
      throw run.failure(
          "can't call method/function %s with %s results"
              .formatted(Quotes.quote(name), function.results()));
    }
  }

  /// An array with the receiver, if any, followed by room for the arguments.
  Value[] frame(int arguments) {
    if (receiver == null) {
      return new Value[arguments];
    }
    var frame = new Value[arguments + 1];
    frame[0] = receiver;
    return frame;
  }

  GoType parameter(int index) {
    List<GoType> types = function.parameters();
    GoType type = index < types.size() ? types.get(index) : types.getLast();
    return type == GoType.SELF && receiver != null ? receiver.type() : type;
  }
}
