package tocsin.labels;

import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import tocsin.metering.RequestMemory;

/// Estimates the automaton of an expression while it is read. RE2/J has no limits of its own, and a
/// short expression can exhaust the heap or the stack.
final class RegexSize {
  private static final int MAX_REPEATS = 1_000;
  private static final int MAX_DEPTH = 1_000;

  /// A state takes about 50 bytes.
  private static final long MAX_STATES = 500_000;

  /// Consecutive transitions that consume no input. Each takes a stack frame; this many fit in 1
  /// MiB.
  private static final long MAX_EMPTY_STEPS = 3_000;

  /// States times capturing groups. Each state keeps eight bytes for each group.
  private static final long MAX_CAPTURE_SLOTS = 4_000_000;

  /// A state, with its part of the syntax tree and of a matcher's queues.
  private static final long STATE_BYTES = 120;

  private final String text;
  private final ArrayDeque<Group> outer = new ArrayDeque<>();
  private Group group = new Group(false);
  private long captures;

  /// The totals of a group. Its last operand is kept apart, because a repetition may follow.
  private static final class Group {
    private final boolean capturing;
    private long states;
    private long repeats = 1;
    private long steps;
    private long longestSteps;
    private long lastStates;
    private long lastRepeats = 1;
    private long lastSteps;

    Group(boolean capturing) {
      this.capturing = capturing;
    }

    void add(long operandStates, long operandRepeats, long operandSteps) {
      states += lastStates;
      repeats = Math.max(repeats, lastRepeats);
      steps += lastSteps;
      longestSteps = Math.max(longestSteps, steps);
      lastStates = operandStates;
      lastRepeats = operandRepeats;
      lastSteps = operandSteps;
    }
  }

  RegexSize(String text) {
    this.text = text;
  }

  void character() {
    group.add(1, 1, 0);
  }

  void assertion() {
    group.add(1, 1, 1);
  }

  /// `*`, `+` or `?`.
  void loop() {
    group.lastStates++;
    group.lastSteps++;
  }

  void alternative() {
    group.add(1, 1, 0);
    group.steps = 0;
  }

  void open(boolean capturing) {
    captures += capturing ? 1 : 0;
    outer.push(group);
    group = new Group(capturing);
    if (outer.size() > MAX_DEPTH) {
      throw new PatternSyntaxException("expression nests too deeply", text);
    }
  }

  void close() {
    Group inner = group;
    inner.add(0, 1, 0);
    group = outer.pop();
    group.add(inner.states + 1, inner.repeats, inner.longestSteps + (inner.capturing ? 2 : 1));
  }

  /// A counted repetition that makes `copies` copies of its operand.
  void repeat(String written, int copies, boolean optional) {
    group.lastRepeats = Math.max(1, group.lastRepeats * copies);
    group.lastStates *= copies;
    group.lastSteps = group.lastSteps * copies + (optional ? 1 : 0);
    if (group.lastRepeats > MAX_REPEATS) {
      throw new PatternSyntaxException("invalid repeat count", written);
    }
    if (group.lastStates + group.states > MAX_STATES) {
      throw tooLarge();
    }
  }

  void finish() {
    group.add(0, 1, 0);
    if (group.longestSteps > MAX_EMPTY_STEPS || group.states * captures > MAX_CAPTURE_SLOTS) {
      throw tooLarge();
    }
    RequestMemory.charge(group.states * (STATE_BYTES + 2 * Long.BYTES * captures));
  }

  private PatternSyntaxException tooLarge() {
    return new PatternSyntaxException("expression too large", text);
  }
}
