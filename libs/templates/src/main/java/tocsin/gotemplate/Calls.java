package tocsin.gotemplate;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tocsin.gotemplate.parse.Node;

/// The names of the templates that a template may invoke.
final class Calls {
  private final List<String> names = new ArrayList<>();

  private Calls() {}

  static List<String> of(Node.Block block) {
    var calls = new Calls();
    calls.look(block);
    return calls.names;
  }

  private void look(Node.@Nullable Block block) {
    if (block == null) {
      return;
    }
    for (Node.Statement each : block.statements()) {
      switch (each) {
        case Node.Call call -> names.add(call.name());
        case Node.If(_, _, var then, var otherwise) -> both(then, otherwise);
        case Node.With(_, _, var then, var otherwise) -> both(then, otherwise);
        case Node.Range(_, _, var body, var otherwise) -> both(body, otherwise);
        case Node.Text _, Node.Action _, Node.Break _, Node.Continue _ -> {}
      }
    }
  }

  private void both(Node.Block one, Node.@Nullable Block other) {
    look(one);
    look(other);
  }
}
