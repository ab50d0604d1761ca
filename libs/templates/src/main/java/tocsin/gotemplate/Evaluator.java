package tocsin.gotemplate;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Node;
import tocsin.gotemplate.parse.Node.Command;
import tocsin.gotemplate.parse.Node.Operand;
import tocsin.gotemplate.parse.Node.Pipe;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Quotes;
import tocsin.gotemplate.value.Value;

/// Evaluates expressions. Every operand is a root value followed by a path of members, either of
/// which may consume the command's arguments.
final class Evaluator {
  private final Functions functions;
  private final Run run;

  /// The arguments of a command: those written after it, then the previous command's result.
  private record Arguments(List<Operand> written, @Nullable Value piped) {
    static final Arguments NONE = new Arguments(List.of(), null);

    int count() {
      return written.size() + (piped == null ? 0 : 1);
    }
  }

  Evaluator(Functions functions, Run run) {
    this.functions = functions;
    this.run = run;
  }

  /// Evaluates a pipeline and stores the result in its variables.
  Value pipeline(Scope scope, Pipe pipe) throws TemplateException {
    run.at(pipe);
    Value piped = null;
    for (Command command : pipe.commands()) {
      List<Operand> operands = command.operands();
      var arguments = new Arguments(operands.subList(1, operands.size()), piped);
      piped = Value.unbox(evaluate(scope, operands.getFirst(), arguments, command));
    }
    Value result = piped == null ? Value.NOTHING : piped;
    for (Node.Variable target : pipe.variables()) {
      if (pipe.assigns()) {
        assign(scope, target, result);
      } else {
        scope.declare(target.names().getFirst(), result);
      }
    }
    return result;
  }

  void assign(Scope scope, Node.Variable target, Value value) throws TemplateException {
    String name = target.names().getFirst();
    owner(scope, name).declare(name, value);
  }

  private Scope owner(Scope scope, String name) throws TemplateException {
    Scope owner = scope.owner(name);
    if (owner == null) {
      throw run.failure("undefined variable: " + name);
    }
    return owner;
  }

  /// Evaluates an operand. If it is a function that fails, the error quotes `site`.
  private Value evaluate(Scope scope, Operand operand, Arguments arguments, Node site)
      throws TemplateException {
    if (!(operand instanceof Pipe)) {
      run.at(operand);
    }
    List<String> path = path(operand);
    if (arguments.count() > 0 && path.isEmpty() && !(operand instanceof Node.Identifier)) {
      throw run.failure("can't give argument to non-function " + operand);
    }
    Value value = root(scope, operand, arguments, site);
    for (int i = 0; i < path.size() && !(value instanceof Value.Nothing); i++) {
      String name = path.get(i);
      Arguments passed = i == path.size() - 1 ? arguments : Arguments.NONE;
      Value receiver = Value.unbox(value);
      GoFunction method = receiver.type().method(name);
      value =
          method == null
              ? property(value, name, passed.count() > 0)
              : invoke(scope, new Callee(name, method, receiver), passed, operand);
    }
    return value;
  }

  private static List<String> path(Operand operand) {
    if (operand instanceof Node.Field field) {
      return field.names();
    }
    if (operand instanceof Node.Variable(_, List<String> names)) {
      return names.subList(1, names.size());
    }
    return operand instanceof Node.Chain chain ? chain.names() : List.of();
  }

  private Value root(Scope scope, Operand operand, Arguments arguments, Node site)
      throws TemplateException {
    return switch (operand) {
      case Node.Field _, Node.Dot _ -> scope.dot();
      case Node.Variable(_, List<String> names) ->
          owner(scope, names.getFirst()).get(names.getFirst());
      case Node.Identifier(_, String name) -> invoke(scope, function(name), arguments, site);
      case Node.Chain chain -> evaluate(scope, chain.of(), Arguments.NONE, chain.of());
      case Pipe pipe -> pipeline(scope, pipe);
      case Node.Str string -> Value.of(string.text());
      case Node.Bool bool -> Value.of(bool.value());
      case Node.Numeral number ->
          number.constant().ideal().orElseThrow(() -> run.failure(number + " overflows int"));
      case Node.Nil _ -> throw run.failure("nil is not a command");
    };
  }

  private Value property(Value holder, String name, boolean called) throws TemplateException {
    Value value = Value.unbox(holder);
    if (value instanceof Value.Dict dict) {
      if (called) {
        throw run.failure(name + " is not a method but has arguments");
      }
      return Collections.entry(dict, name);
    }
    int index = value instanceof Value.Struct struct ? struct.struct().fields().indexOf(name) : -1;
    if (value instanceof Value.Nothing) {
      throw run.failure("nil pointer evaluating " + holder.type() + "." + name);
    }
    if (index < 0) {
      throw new TemplateException(
          run.failure("can't evaluate field " + name + " in type " + holder.type()).getMessage(),
          Optional.of(new TemplateException.MissingField(name, holder.type().toString())));
    }
    if (called) {
      throw run.failure(name + " has arguments but cannot be invoked as function");
    }
    return ((Value.Struct) value).fields().get(index);
  }

  private Callee function(String name) throws TemplateException {
    GoFunction function = functions.find(name);
    if (function == null) {
      throw run.failure(Quotes.quote(name) + " is not a defined function");
    }
    return new Callee(name, function, null);
  }

  private Value invoke(Scope scope, Callee callee, Arguments arguments, Node site)
      throws TemplateException {
    int count = arguments.count();
    callee.checkSignature(run, count, arguments.written().size());
    GoFunction function = callee.function();
    boolean lazy = Builtins.isShortCircuit(function);
    Value[] values = callee.frame(count);
    for (int i = 0; i < count; i++) {
      Value value = argument(scope, arguments, i, callee.parameter(i));
      if (lazy && (i == count - 1 || Truth.of(value) == Builtins.isOr(function))) {
        return value;
      }
      values[values.length - count + i] = value;
    }
    try {
      Value result = function.body().call(values);
      run.chargeFor(result);
      if (callee.receiver() == null) {
        run.chargeForParts(result);
      }
      return result;
    } catch (FunctionException e) {
      run.at(site);
      throw run.failure("error calling " + callee.name() + ": " + e.getMessage());
    }
  }

  private Value argument(Scope scope, Arguments arguments, int index, GoType type)
      throws TemplateException {
    if (index == arguments.written().size()) {
      return Coercion.value(run, Objects.requireNonNull(arguments.piped()), type);
    }
    Operand operand = arguments.written().get(index);
    if (Coercion.takesTypeOfParameter(operand, type)) {
      run.at(operand);
      return Coercion.literal(run, operand, type);
    }
    return Coercion.value(run, evaluate(scope, operand, Arguments.NONE, operand), type);
  }
}
