package tocsin.dispatch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.alerts.Tracked;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.loop.Slices;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;

/// Each item costs a millisecond, on a clock that only work advances.
final class SlicedWorkTest {
  private final ArrayDeque<Runnable> tasks = new ArrayDeque<>();
  private final EventLoop loop = new BusyLoop();
  private final Map<Group, Long> flushedAt = new HashMap<>();
  private final FlushQueue queue = new FlushQueue(loop, _ -> this.millis++, this::flushed);
  private long millis;

  @ParameterizedTest
  @ValueSource(ints = {1, 1_000})
  void aStormInAnyNumberOfGroupsDelaysNoOtherFlush(int groups) {
    for (int i = 0; i < groups; i++) {
      queue.add(group("Storm", 1_000 / groups), Instant.EPOCH);
    }
    Group other = group("Other", 1);
    queue.add(other, Instant.EPOCH);
    assertThat(longestTask()).isLessThanOrEqualTo(10);
    assertThat(flushedAt).hasSize(groups + 1);
    assertThat(flushedAt.get(other)).isLessThan(30);
  }

  @Test
  void aWaitingGroupIsFlushedOnceWithTheAlertsThatJoinedMatched() {
    Group group = group("Storm", 100);
    queue.add(group, Instant.EPOCH);
    group("Storm", 500).alerts().forEach(alert -> group.put(new Tracked(alert)));
    queue.add(group, Instant.EPOCH);
    assertThat(longestTask()).isLessThanOrEqualTo(10);
    assertThat(flushedAt).containsEntry(group, 500L);
  }

  @Test
  void aListIsVisitedInOrderByShortTasks() {
    List<Integer> items = IntStream.range(0, 1_000).boxed().toList();
    var seen = new ArrayList<Integer>();
    var done =
        Slices.inParts(
            loop,
            items,
            some -> {
              seen.addAll(some);
              millis += some.size();
            });
    assertThat(done).isNotDone();
    assertThat(longestTask()).isLessThan(30);
    assertThat(done).isCompleted();
    assertThat(seen).isEqualTo(items);
  }

  private void flushed(Group group, Instant nominal) {
    assertThat(nominal).isEqualTo(Instant.EPOCH);
    assertThat(flushedAt.put(group, millis)).isNull();
  }

  private long longestTask() {
    long longest = millis;
    while (!tasks.isEmpty()) {
      long before = millis;
      tasks.remove().run();
      longest = Math.max(longest, millis - before);
    }
    return longest;
  }

  private static Group group(String name, int alerts) {
    Instant at = Instant.EPOCH;
    var group =
        new Group(
            Route.tree(RouteSpec.to("pager")), Labels.EMPTY, new GroupState(1, at, false), true);
    for (int i = 0; i < alerts; i++) {
      Labels labels = Labels.of("alertname", name, "instance", "host" + i);
      group.put(new Tracked(new Alert(labels, Labels.EMPTY, at, Instant.MAX, at, "", false)));
    }
    return group;
  }

  private final class BusyLoop implements EventLoop {
    @Override
    public Instant now() {
      return Instant.ofEpochMilli(millis);
    }

    @Override
    public long monotonicNanos() {
      return millis * 1_000_000;
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      throw new AssertionError("slices need no timer");
    }

    @Override
    public void execute(Runnable task) {
      tasks.add(task);
    }
  }
}
