package tocsin.incident.continuity;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import tocsin.duration.Instants;
import tocsin.incident.continuity.UptimeSchema.Period;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;

/// Knows when no member ran. Members store when they do run, and an outage is a gap in that. So the
/// gap that a returning member sees closes when the record of its peers arrives. Confined to the
/// loop of its map.
public final class Outages {
  /// A shorter gap is no outage. Higher takes more new incidents for old ones. Lower pages again
  /// after a shorter gap for senders that give no start time.
  public static final Duration LONG = Duration.ofMinutes(15);

  private static final Duration PRECISION = LONG.dividedBy(15);

  private final ReplicatedMap<Instant, Period> map;
  private final EventLoop loop;
  private Optional<Outage> last = Optional.empty();
  private Instant markedAt = Instant.EPOCH;

  /// A time of which the cluster knows nothing. That of a restore begins at its backup, and can be
  /// short.
  public record Outage(Instant from, Instant until, boolean restored) {}

  /// Records from now on that this member runs.
  ///
  /// @param backup when the backup was taken, if this member's data was restored from one
  public Outages(ReplicatedMap<Instant, Period> map, EventLoop loop, Optional<Instant> backup) {
    this.map = map;
    this.loop = loop;
    map.watch((_, _, _) -> findLast());
    if (backup.isPresent()
        && periods().values().stream().map(Period::backup).noneMatch(backup::equals)) {
      map.put(loop.now(), new Period(loop.now(), backup));
    }
    keepMarking();
  }

  /// The latest outage or restore, if any is known.
  public Optional<Outage> last() {
    // After a pause of the process, alerts can come before the timer.
    if (markedAt.plus(LONG).isBefore(loop.now())) {
      mark();
    }
    return last;
  }

  /// Whether the cluster's data was restored from a backup after a time.
  public boolean wasRestoredAfter(Instant time) {
    return periods().tailMap(time, false).values().stream()
        .anyMatch(period -> period.backup().isPresent());
  }

  private void keepMarking() {
    mark();
    loop.after(PRECISION, this::keepMarking);
  }

  private void mark() {
    Instant now = loop.now();
    markedAt = now;
    Map.Entry<Instant, Period> newest = periods().lastEntry();
    if (newest == null || newest.getValue().end().plus(LONG).isBefore(now)) {
      map.put(now, new Period(now, Optional.empty()));
    } else if (!newest.getValue().end().plus(PRECISION).isAfter(now)) {
      map.put(newest.getKey(), new Period(now, newest.getValue().backup()));
    } else {
      findLast();
    }
  }

  private void findLast() {
    last = Optional.empty();
    Instant ranUntil = null;
    for (Map.Entry<Instant, Period> each : periods().entrySet()) {
      Instant start = each.getKey();
      Period period = each.getValue();
      if (period.backup().isPresent()) {
        last = Optional.of(new Outage(period.backup().get(), start, true));
      } else if (ranUntil != null && ranUntil.plus(LONG).isBefore(start)) {
        last = Optional.of(new Outage(ranUntil, start, false));
      }
      ranUntil = ranUntil == null ? period.end() : Instants.later(ranUntil, period.end());
    }
  }

  private NavigableMap<Instant, Period> periods() {
    var periods = new TreeMap<Instant, Period>();
    map.forEach(periods::put);
    periods.keySet().removeIf(start -> Instants.isFromFuture(start, loop.now()));
    return periods;
  }
}
