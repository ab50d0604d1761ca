package tocsin.gotemplate.html;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Node;
import tocsin.gotemplate.parse.Node.Block;
import tocsin.gotemplate.parse.Node.Pipe;
import tocsin.gotemplate.parse.Node.Statement;
import tocsin.gotemplate.parse.Tree;

/// Follows every path through one template, and rewrites each statement for the position at which
/// it runs. A null position means that the path left through `break` or `continue`.
final class FlowAnalysis {
  private final Escaper escaper;
  private final Tree tree;

  /// The positions of `break` and `continue` in the loops being followed.
  private final List<Position> jumps = new ArrayList<>();

  /// A rewritten block and the position after it.
  record Path(Block block, @Nullable Position end) {}

  private record Step(Statement statement, @Nullable Position end) {}

  FlowAnalysis(Escaper escaper, Tree tree) {
    this.escaper = escaper;
    this.tree = tree;
  }

  Path follow(@Nullable Block block, Position start) throws EscapeException {
    if (block == null) {
      return new Path(new Block(0, List.of()), start);
    }
    escaper.enterBlock();
    var statements = new ArrayList<Statement>();
    Position position = start;
    for (Statement statement : block.statements()) {
      if (position == null) {
        break;
      }
      Step step = step(statement, position);
      statements.add(step.statement());
      position = step.end();
    }
    escaper.leaveBlock();
    return new Path(new Block(block.position(), statements), position);
  }

  private Step step(Statement node, Position start) throws EscapeException {
    return switch (node) {
      case Node.Text(int at, String text) -> {
        var scanned = MarkupScanner.scan(start, text);
        yield new Step(new Node.Text(at, scanned.html()), scanned.end());
      }
      case Node.Action action ->
          action.pipe().variables().isEmpty()
              ? output(action, start.insideToken())
              : new Step(node, start);
      case Node.Call call -> {
        var callee = escaper.variant(call.name(), start, () -> tree.place(node));
        yield new Step(new Node.Call(call.position(), callee.name, call.pipe()), callee.end);
      }
      case Node.Break _, Node.Continue _ -> {
        jumps.add(start);
        yield new Step(node, null);
      }
      case Node.If it ->
          fork(node, it.pipe(), follow(it.then(), start), follow(it.otherwise(), start));
      case Node.With it ->
          fork(node, it.pipe(), follow(it.then(), start), follow(it.otherwise(), start));
      case Node.Range it -> fork(node, it.pipe(), loop(it, start), follow(it.otherwise(), start));
    };
  }

  private Step fork(Statement node, Pipe pipe, Path taken, Path otherwise) throws EscapeException {
    int at = node.position();
    Statement copy =
        switch (keyword(node)) {
          case "if" -> new Node.If(at, pipe, taken.block(), otherwise.block());
          case "with" -> new Node.With(at, pipe, taken.block(), otherwise.block());
          default -> new Node.Range(at, pipe, taken.block(), otherwise.block());
        };
    return new Step(copy, merge(node, taken.end(), otherwise.end()));
  }

  private static String keyword(Statement node) {
    return node instanceof Node.If ? "if" : node instanceof Node.With ? "with" : "range";
  }

  /// A body that changes the position must also be valid when it starts from the changed one.
  private Path loop(Node.Range range, Position start) throws EscapeException {
    Path first = iteration(range, start);
    Position end = first.end();
    if (end == null || end.equals(start)) {
      return first;
    }
    try {
      return new Path(first.block(), merge(range, end, iteration(range, end).end()));
    } catch (EscapeException e) {
      throw new EscapeException(e.place(), "on range loop re-entry: " + e.getMessage());
    }
  }

  private Path iteration(Node.Range range, Position start) throws EscapeException {
    int outer = jumps.size();
    Path body = follow(range.body(), start);
    Position end = body.end();
    List<Position> own = jumps.subList(outer, jumps.size());
    for (Position jump : own) {
      end = merge(range, end, jump);
    }
    own.clear();
    return new Path(body.block(), end);
  }

  private @Nullable Position merge(Statement node, @Nullable Position a, @Nullable Position b)
      throws EscapeException {
    if (a == null || b == null) {
      return a == null ? b : a;
    }
    return a.merge(b)
        .orElseThrow(() ->
            new EscapeException(
                tree.place(node),
                "{{%s}} branches end in different contexts: %s, %s"
                    .formatted(keyword(node), GoNotation.of(a), GoNotation.of(b))));
  }

  private Step output(Node.Action action, Position position) throws EscapeException {
    List<Encoding> encodings = position.encodings();
    for (var commands = action.pipe().commands().iterator(); commands.hasNext(); ) {
      String builtIn = HtmlFunctions.builtInEscaper(commands.next());
      boolean tooWeak =
          builtIn.equals("html")
              && encodings.equals(List.of(Encoding.UNQUOTED))
              && !position.isAmbiguous();
      if (tooWeak || (!builtIn.isEmpty() && commands.hasNext())) {
        throw new EscapeException(
            tree.place(action), "predefined escaper \"" + builtIn + "\" disallowed in template");
      }
    }
    if (position.isAmbiguous()) {
      throw new EscapeException(
          tree.place(action), action + " appears in an ambiguous context within a URL");
    }
    return new Step(
        new Node.Action(action.position(), HtmlFunctions.append(action.pipe(), encodings)),
        position.with(position.content().afterValue()));
  }
}
