package tocsin.gotemplate;

import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Node;
import tocsin.gotemplate.parse.Node.Block;
import tocsin.gotemplate.parse.Node.Statement;
import tocsin.gotemplate.parse.Tree;
import tocsin.gotemplate.value.Format;
import tocsin.gotemplate.value.FunctionException;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Kind;
import tocsin.gotemplate.value.Quotes;
import tocsin.gotemplate.value.Value;

/// Executes the statements of a template once.
final class Executor {
  private final TemplateSet templates;
  private final Run run;
  private final Evaluator evaluator;
  private int depth;

  private enum Flow {
    NEXT,
    BREAK,
    CONTINUE
  }

  /// A uniform view of what `range` iterates over.
  private record Entries(long size, IntFunction<Value> key, IntFunction<Value> value) {}

  private Executor(TemplateSet templates, Functions functions, Run run) {
    this.templates = templates;
    this.run = run;
    this.evaluator = new Evaluator(functions, run);
  }

  static String execute(
      TemplateSet templates, Functions functions, Limits limits, Tree tree, Value data)
      throws TemplateException {
    var run = new Run(limits, tree);
    new Executor(templates, functions, run).block(Scope.ofTemplate(data), tree.root());
    return run.out().toString();
  }

  private Flow block(Scope scope, @Nullable Block block) throws TemplateException {
    List<Statement> statements = block == null ? List.of() : block.statements();
    Flow flow = Flow.NEXT;
    for (int i = 0; i < statements.size() && flow == Flow.NEXT; i++) {
      flow = statement(scope, statements.get(i));
    }
    return flow;
  }

  private Flow statement(Scope scope, Statement statement) throws TemplateException {
    run.at(statement);
    return switch (statement) {
      case Node.Text text -> write(text.text());
      case Node.Action action -> action(scope, action);
      case Node.If choice -> choose(scope.nested(scope.dot()), choice);
      case Node.With with -> with(scope.nested(scope.dot()), with);
      case Node.Range range -> range(scope.nested(scope.dot()), range);
      case Node.Call call -> call(scope, call);
      case Node.Break _ -> Flow.BREAK;
      case Node.Continue _ -> Flow.CONTINUE;
    };
  }

  private Flow write(String text) throws TemplateException {
    run.out().append(text);
    run.checkOutput();
    return Flow.NEXT;
  }

  private Flow action(Scope scope, Node.Action action) throws TemplateException {
    Value value = evaluator.pipeline(scope, action.pipe());
    if (!action.pipe().variables().isEmpty()) {
      return Flow.NEXT;
    }
    run.at(action);
    try {
      return write(Builtins.text(value));
    } catch (FunctionException e) {
      throw run.failure(String.valueOf(e.getMessage()));
    }
  }

  private Flow choose(Scope scope, Node.If choice) throws TemplateException {
    return block(
        scope,
        Truth.of(evaluator.pipeline(scope, choice.pipe())) ? choice.then() : choice.otherwise());
  }

  private Flow with(Scope scope, Node.With with) throws TemplateException {
    Value value = evaluator.pipeline(scope, with.pipe());
    return Truth.of(value)
        ? block(scope.nested(value), with.then())
        : block(scope, with.otherwise());
  }

  private Flow call(Scope scope, Node.Call call) throws TemplateException {
    Tree callee =
        templates
            .tree(call.name())
            .orElseThrow(
                () -> run.failure("template " + Quotes.quote(call.name()) + " not defined"));
    if (depth == run.limits().depth()) {
      throw run.failure("exceeded maximum template depth (" + depth + ")");
    }
    Value argument = call.pipe() == null ? Value.NOTHING : evaluator.pipeline(scope, call.pipe());
    Tree caller = run.switchTo(callee);
    depth++;
    block(Scope.ofTemplate(argument), callee.root());
    depth--;
    run.switchTo(caller);
    return Flow.NEXT;
  }

  private Flow range(Scope scope, Node.Range range) throws TemplateException {
    List<Node.Variable> targets = range.pipe().variables();
    boolean keyed = targets.size() > 1;
    Entries entries = entries(evaluator.pipeline(scope, range.pipe()), keyed);
    for (int i = 0; i < entries.size(); i++) {
      run.charge(1);
      Value value = entries.value().apply(i);
      if (keyed) {
        evaluator.assign(scope, targets.getFirst(), entries.key().apply(i));
      }
      if (!targets.isEmpty()) {
        evaluator.assign(scope, targets.getLast(), value);
      }
      if (block(scope.nested(value), range.body()) == Flow.BREAK) {
        break;
      }
    }
    return entries.size() > 0 ? Flow.NEXT : block(scope, range.otherwise());
  }

  private Entries entries(Value source, boolean keyed) throws TemplateException {
    return switch (source) {
      case Value.Seq(List<Value> items, GoType type) ->
          new Entries(items.size(), Value::of, i -> element(type, items.get(i)));
      case Value.Dict(String[] keys, Value[] values, GoType type) ->
          new Entries(keys.length, i -> Value.of(keys[i]), i -> element(type, values[i]));
      case Value.Int _ when keyed ->
          throw run.failure(
              "can't use " + Format.shown(source) + " to iterate over more than one variable");
      case Value.Int(long count, GoType type) ->
          new Entries(
              count < 0 && type.kind() == Kind.UINT ? Long.MAX_VALUE : count,
              Value::of,
              i -> new Value.Int(i, type));
      case Value.Nothing _ -> new Entries(0, Value::of, Value::of);
      default -> throw run.failure("range can't iterate over " + Format.shown(source));
    };
  }

  private static Value element(GoType container, Value value) {
    return container.element() == GoType.ANY ? new Value.Boxed(value) : value;
  }
}
