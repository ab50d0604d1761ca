package tocsin.gotemplate.html;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.gotemplate.parse.Node;
import tocsin.gotemplate.parse.Node.Command;
import tocsin.gotemplate.parse.Node.Operand;
import tocsin.gotemplate.parse.Node.Pipe;
import tocsin.gotemplate.value.Format;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoFunction;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Value;

/// The functions that [Escaper] adds to pipelines.
public final class HtmlFunctions {
  private static final String CONCATENATE = "_concatenate";

  private HtmlFunctions() {}

  /// Returns the functions that an escaped template needs, by name.
  public static Map<String, GoFunction> all() {
    var all = new HashMap<String, GoFunction>();
    for (Encoding encoding : Encoding.values()) {
      all.put(
          encoding.functionName(),
          GoFunction.variadic(
              args ->
                  Value.of(
                      encoding.apply(args.length == 1 ? Value.unbox(args[0]) : concatenate(args))),
              GoType.ANY));
    }
    all.put(CONCATENATE, GoFunction.variadic(HtmlFunctions::concatenate, GoType.ANY));
    return all;
  }

  private static Value concatenate(Value[] args) throws FunctionException {
    return Value.of(
        Format.sprint(
            Arrays.stream(args)
                .map(Value::unbox)
                .filter(value -> !(value instanceof Value.Nothing))
                .map(Encoding::dereference)
                .toList()));
  }

  /// Appends encodings to a pipeline. A final `html` or `urlquery` moves to the step that it
  /// covers, so that nothing is escaped twice.
  static Pipe append(Pipe pipe, List<Encoding> encodings) {
    var commands = new ArrayList<>(pipe.commands());
    String builtIn = builtInEscaper(commands.getLast());
    boolean moves = encodings.stream().anyMatch(step -> step.isCoveredBy(builtIn));
    if (!builtIn.isEmpty() && commands.size() == 1) {
      List<Operand> operands = commands.removeLast().operands();
      commands.add(call(pipe, CONCATENATE, operands.subList(1, operands.size())));
      commands.add(call(pipe, builtIn, List.of()));
    }
    if (moves) {
      commands.removeLast();
    }
    for (Encoding step : encodings) {
      commands.add(
          call(pipe, step.isCoveredBy(builtIn) ? builtIn : step.functionName(), List.of()));
    }
    return new Pipe(pipe.position(), pipe.assigns(), pipe.variables(), commands);
  }

  /// Returns `html` or `urlquery` if the command calls it, otherwise an empty string.
  static String builtInEscaper(Command command) {
    return command.operands().getFirst() instanceof Node.Identifier(_, String name)
            && (name.equals("html") || name.equals("urlquery"))
        ? name
        : "";
  }

  private static Command call(Pipe pipe, String function, List<Operand> arguments) {
    var operands = new ArrayList<>(arguments);
    operands.addFirst(new Node.Identifier(pipe.position(), function));
    return new Command(pipe.position(), operands);
  }
}
