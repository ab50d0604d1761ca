package tocsin.rules.schedule;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import tocsin.loop.EventLoop;
import tocsin.rules.time.Slots;

/// Makes a group wait for the groups that record its inputs. Confined to the rules loop.
public final class DependencyBarrier {
  private final EventLoop loop;
  private final Map<String, Progress> groups = new HashMap<>();
  private final List<Waiting> waiting = new ArrayList<>();

  /// A group's schedule and progress.
  ///
  /// @param first its first evaluation on this member; earlier ones are not awaited
  private record Progress(Slots slots, Instant first, Instant done) {}

  private static final class Waiting {
    private final Map<String, Instant> needs;
    private final Consumer<List<String>> then;

    private Waiting(Map<String, Instant> needs, Consumer<List<String>> then) {
      this.needs = needs;
      this.then = then;
    }
  }

  public DependencyBarrier(EventLoop loop) {
    this.loop = loop;
  }

  public void begins(String group, Slots slots, Instant first) {
    Progress before = groups.get(group);
    Instant done = before == null ? Instant.MIN : before.done();
    groups.put(group, new Progress(slots, first, done));
  }

  /// Resets a group's progress after the clock was set back.
  ///
  /// @param first its next evaluation time
  void startsOver(String group, Instant first) {
    groups.computeIfPresent(group, (_, at) -> new Progress(at.slots(), first, Instant.MIN));
  }

  public void ends(String group) {
    groups.remove(group);
    wake();
  }

  /// Records a finished evaluation, and releases the groups that wait for it.
  public void done(String group, Instant slot) {
    groups.computeIfPresent(
        group,
        (_, at) -> slot.isAfter(at.done()) ? new Progress(at.slots(), at.first(), slot) : at);
    wake();
  }

  /// Waits, for at most `most`, until the groups have finished their last evaluation at or before
  /// `at`.
  ///
  /// @param then receives the groups that timed out
  public void await(Iterable<String> of, Instant at, Duration most, Consumer<List<String>> then) {
    var needs = new HashMap<String, Instant>();
    for (String group : of) {
      Progress progress = groups.get(group);
      if (progress != null) {
        needs.put(group, progress.slots().atOrBefore(at));
      }
    }
    needs.entrySet().removeIf(need -> isDone(need.getKey(), need.getValue()));
    if (needs.isEmpty()) {
      then.accept(List.of());
      return;
    }
    var waits = new Waiting(needs, then);
    waiting.add(waits);
    loop.after(
        most,
        () -> {
          if (waiting.remove(waits)) {
            then.accept(waits.needs.keySet().stream().sorted().toList());
          }
        });
  }

  private boolean isDone(String group, Instant slot) {
    Progress at = groups.get(group);
    return at == null || slot.isBefore(at.first()) || !at.done().isBefore(truncated(slot));
  }

  /// Evaluation times have millisecond precision.
  private static Instant truncated(Instant slot) {
    return slot.truncatedTo(ChronoUnit.MILLIS);
  }

  private void wake() {
    for (Waiting each : List.copyOf(waiting)) {
      each.needs.entrySet().removeIf(need -> isDone(need.getKey(), need.getValue()));
      if (each.needs.isEmpty() && waiting.remove(each)) {
        each.then.accept(List.of());
      }
    }
  }
}
