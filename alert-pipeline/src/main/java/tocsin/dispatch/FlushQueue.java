package tocsin.dispatch;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.loop.Slices;

/// Matches the alerts of a group against silences and inhibition rules before its flush, which then
/// finds the results cached. Confined to one loop.
///
/// A group is flushed at once until matching has used up a time slice. From then on groups wait,
/// each at most once, and are matched in further tasks. Those of one receiver and alert name share
/// a queue, and the queues take turns. So a storm, in one group or in many, delays only itself.
final class FlushQueue {
  /// How often flushes that do not wait get a new slice.
  private static final long RENEWAL_NANOS = Duration.ofMillis(100).toNanos();

  private final EventLoop loop;
  private final BiConsumer<Group, Instant> flush;
  private final Map<Group, Instant> scheduledAt = new HashMap<>();
  private final SequencedMap<List<String>, ArrayDeque<Progress>> queues = new LinkedHashMap<>();
  private final Consumer<Alert> match;
  private long renewedNanos;
  private long spentNanos;
  private boolean resuming;

  /// @param match gets each alert of a group before its flush
  /// @param flush gets a group and the scheduled time of its flush
  FlushQueue(EventLoop loop, Consumer<Alert> match, BiConsumer<Group, Instant> flush) {
    this.match = match;
    this.loop = loop;
    this.flush = flush;
    this.renewedNanos = loop.monotonicNanos();
  }

  void add(Group group, Instant nominal) {
    if (group.isEmpty() || scheduledAt.replace(group, nominal) != null) {
      return;
    }
    var progress = new Progress(group);
    long began = loop.monotonicNanos();
    if (began - renewedNanos >= RENEWAL_NANOS) {
      renewedNanos = began;
      spentNanos = 0;
    }
    boolean matched = progress.matchUntil(began + Slices.NANOS - spentNanos);
    spentNanos += loop.monotonicNanos() - began;
    if (matched) {
      flush.accept(group, nominal);
      return;
    }
    scheduledAt.put(group, nominal);
    queues
        .computeIfAbsent(
            List.of(group.route().receiver(), progress.alerts.getFirst().name()),
            _ -> new ArrayDeque<>())
        .add(progress);
    resumeSoon();
  }

  private void resumeSoon() {
    if (!resuming && !queues.isEmpty()) {
      resuming = true;
      loop.executeUnbounded(this::resume);
    }
  }

  private void resume() {
    resuming = false;
    long deadline = loop.monotonicNanos() + Slices.NANOS;
    try {
      do {
        takeTurn(deadline);
      } while (!queues.isEmpty() && loop.monotonicNanos() - deadline < 0);
    } finally {
      resumeSoon();
    }
  }

  private void takeTurn(long deadline) {
    var queue = queues.pollFirstEntry();
    Progress first = queue.getValue().remove();
    Instant nominal = Objects.requireNonNull(scheduledAt.remove(first.group));
    try {
      if (!first.matchUntil(deadline) || (first.takeNewAlerts() && !first.matchUntil(deadline))) {
        queue.getValue().addFirst(first);
        scheduledAt.put(first.group, nominal);
        return;
      }
    } finally {
      if (!queue.getValue().isEmpty()) {
        queues.putLast(queue.getKey(), queue.getValue());
      }
    }
    flush.accept(first.group, nominal);
  }

  private final class Progress {
    private final Group group;
    private final Set<Fingerprint> matched = new HashSet<>();
    private List<Alert> alerts;
    private int next;

    Progress(Group group) {
      this.group = group;
      this.alerts = group.alerts();
    }

    /// Returns whether no alert is left.
    boolean matchUntil(long deadline) {
      while (next < alerts.size() && loop.monotonicNanos() - deadline < 0) {
        match.accept(alerts.get(next++));
      }
      return next == alerts.size();
    }

    /// Returns whether many alerts have joined the group while it waited. A steady trickle must not
    /// postpone the flush for ever.
    boolean takeNewAlerts() {
      alerts.forEach(alert -> matched.add(alert.fingerprint()));
      alerts = group.alerts(each -> !matched.contains(each.alert().fingerprint()));
      next = 0;
      return alerts.size() > matched.size() / 100;
    }
  }
}
