package tocsin.rules.rewind;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import tocsin.duration.Instants;
import tocsin.loop.EventLoop;

/// Remembers the marks of rules for one to two periods. Confined to the rules loop.
final class RecentMarks {
  private final EventLoop loop;
  private final long periodNanos;
  private long period;
  private Map<String, Instant> current = new HashMap<>();
  private Map<String, Instant> previous = new HashMap<>();

  RecentMarks(EventLoop loop, Duration period) {
    this.loop = loop;
    this.periodNanos = period.toNanos();
  }

  void add(String ruleKey, Instant from) {
    age();
    current.merge(ruleKey, from, Instants::earlier);
  }

  /// The oldest time that a rule was marked from, or [Instant#MAX].
  Instant oldest(String ruleKey) {
    age();
    return Instants.earlier(
        current.getOrDefault(ruleKey, Instant.MAX), previous.getOrDefault(ruleKey, Instant.MAX));
  }

  void forget(String ruleKey) {
    current.remove(ruleKey);
    previous.remove(ruleKey);
  }

  private void age() {
    long now = Math.floorDiv(loop.monotonicNanos(), periodNanos);
    if (now != period) {
      previous = now == period + 1 ? current : new HashMap<>();
      current = new HashMap<>();
      period = now;
    }
  }
}
