package tocsin.gotemplate;

import java.util.List;
import tocsin.gotemplate.parse.Node;
import tocsin.gotemplate.parse.Tree;
import tocsin.gotemplate.value.GoType;
import tocsin.gotemplate.value.Quotes;
import tocsin.gotemplate.value.Value;
import tocsin.metering.Pacing;
import tocsin.metering.RequestMemory;

/// The output, current node and resource usage of one execution.
final class Run {
  private static final int CHARS_PER_STEP = 64;

  /// Limits the total of function results, because variables may retain them all.
  private static final long MAX_RESULT_CHARS = 32L << 20;

  /// The output's buffer grows by doubling, and is copied for the response.
  private static final long OUTPUT_CHAR_BYTES = 6;

  private static final long VALUE_BYTES = 48;
  private static final long PACED_STEPS = 256;

  private final Limits limits;
  private final StringBuilder out = new StringBuilder();
  private long steps;
  private long pacedSteps;
  private long made;
  private int chargedOutput;
  private Tree tree;
  private Node at;

  Run(Limits limits, Tree tree) {
    this.limits = limits;
    this.tree = tree;
    this.at = tree.root();
  }

  Limits limits() {
    return limits;
  }

  StringBuilder out() {
    return out;
  }

  /// Goes to a node, which costs a step.
  void at(Node node) throws TemplateException {
    at = node;
    charge(1);
  }

  void charge(long more) throws TemplateException {
    steps += more;
    if (steps > limits.steps()) {
      throw failure("exceeded the limit of " + limits.steps() + " steps");
    }
    if (steps - pacedSteps >= PACED_STEPS) {
      if (!Pacing.spend(steps - pacedSteps)) {
        throw failure("takes too many steps for a route label or an address");
      }
      pacedSteps = steps;
    }
  }

  /// Counts a function's result against the limits.
  void chargeFor(Value value) throws TemplateException {
    switch (value) {
      case Value.Str(String text, _) -> {
        made += text.length();
        if (text.length() > limits.outputChars()) {
          throw tooLong();
        }
        if (made > MAX_RESULT_CHARS) {
          throw failure(
              "exceeded the limit of " + MAX_RESULT_CHARS + " characters in function results");
        }
        charge(text.length() / CHARS_PER_STEP);
        RequestMemory.charge(VALUE_BYTES + 2L * text.length());
      }
      case Value.Seq(List<Value> items, _) -> {
        charge(items.size() / 8);
        RequestMemory.charge((long) Integer.BYTES * items.size());
      }
      case Value.Dict dict -> charge(dict.keys().length / 8);
      case Value.Nothing _, Value.Boxed _, Value.Bool _, Value.Int _, Value.Real _ -> {}
      case Value.Complex _, Value.Struct _, Value.Time _ -> {}
    }
  }

  /// Counts the strings in a list that a function such as `split` created.
  void chargeForParts(Value value) throws TemplateException {
    if (value instanceof Value.Seq(List<Value> parts, GoType type) && type == GoType.STRINGS) {
      for (Value part : parts) {
        charge(1);
        chargeFor(part);
      }
    }
  }

  void checkOutput() throws TemplateException {
    if (out.length() > limits.outputChars()) {
      throw tooLong();
    }
    if (out.length() > chargedOutput) {
      RequestMemory.charge(OUTPUT_CHAR_BYTES * out.length());
      chargedOutput = 2 * out.length();
    }
  }

  private TemplateException tooLong() {
    return failure("exceeded the limit of " + limits.outputChars() + " characters");
  }

  /// Creates an error at the current node.
  TemplateException failure(String message) {
    return new TemplateException(
        "template: "
            + tree.place(at)
            + ": executing "
            + Quotes.quote(tree.name())
            + " at <"
            + at
            + ">: "
            + message);
  }

  /// Sets the template that errors name, and returns the previous one.
  Tree switchTo(Tree next) {
    Tree previous = tree;
    tree = next;
    return previous;
  }
}
