package tocsin.alertmanagers;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

/// Sends incidents that have already ended to Alertmanagers, which notify only what fires at a
/// flush. The incidents of one label set are sent in order: each as firing for [#FLUSH_TIME], and
/// then as resolved for as long before the next. An alert that still fires waits behind them for at
/// most [#MAX_HOLD], while an incident pages in its place. Confined to one loop.
final class MissedIncidents {
  /// Alertmanager's default `group_interval`, and a minute for its cluster and a retry.
  static final Duration FLUSH_TIME = Duration.ofMinutes(6);

  /// Twice Alertmanager's default `group_wait`.
  static final Duration MAX_HOLD = Duration.ofMinutes(1);

  /// Ten incidents take two hours to send.
  private static final int MAX_PER_ALERT = 10;

  /// A failed request is not retried, so the current version is sent again at this interval.
  private static final Duration RESEND_INTERVAL = Duration.ofSeconds(30);

  /// If this member stops, a firing incident expires after this time.
  private static final Duration EXPIRY = FLUSH_TIME;

  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

  private final EventLoop loop;
  private final int capacity;
  private final AlertmanagersMetrics metrics;
  private final Consumer<List<SentAlert>> sender;
  private final Map<Labels, Sequence> sequences = new LinkedHashMap<>();

  /// When the alerts that were sent as firing expire, by fingerprint. A missed incident must not
  /// resolve them. The rules' memory limit bounds their number.
  private final Map<Long, Instant> firingUntil = new HashMap<>();

  private int pending;
  private boolean scheduled;

  /// The incidents of one label set. The first is being sent.
  private static final class Sequence {
    private final ArrayDeque<SentAlert> incidents = new ArrayDeque<>();
    private boolean firing = true;
    private Instant since;
    private Instant sentAt;
    private @Nullable SentAlert current;
    private Instant holdUntil = Instant.MAX;

    private Sequence(Instant now) {
      since = now;
      sentAt = now;
    }

    private SentAlert version(Instant now) {
      sentAt = now;
      SentAlert first = incidents.getFirst();
      return firing
          ? new SentAlert(first.labels(), first.alert().endingAt(now.plus(EXPIRY)))
          : first;
    }
  }

  /// @param capacity the number of incidents that may wait
  MissedIncidents(
      EventLoop loop,
      int capacity,
      AlertmanagersMetrics metrics,
      Consumer<List<SentAlert>> sender) {
    this.loop = loop;
    this.capacity = capacity;
    this.metrics = metrics;
    this.sender = sender;
  }

  /// Queues incidents, and returns what to send now.
  List<SentAlert> add(List<SentAlert> incidents) {
    Instant now = loop.now();
    var send = new ArrayList<SentAlert>();
    for (SentAlert incident : incidents) {
      Sequence sequence = sequences.get(incident.labels());
      long id = incident.labels().fingerprintBits();
      if (pending >= capacity
          || firingUntil.getOrDefault(id, now).isAfter(now)
          || (sequence != null && sequence.incidents.size() >= MAX_PER_ALERT)) {
        metrics.missedUnsent(1);
        continue;
      }
      pending++;
      if (sequence == null) {
        sequence = new Sequence(now);
        sequences.put(incident.labels(), sequence);
        sequence.incidents.add(incident);
        send.add(sequence.version(now));
      } else {
        sequence.incidents.add(incident);
      }
    }
    changed();
    return send;
  }

  /// Returns the alerts to send now, without those that would disturb a missed incident.
  List<SentAlert> intercept(List<SentAlert> alerts) {
    Instant now = loop.now();
    var send = new ArrayList<SentAlert>(alerts.size());
    for (SentAlert each : alerts) {
      Sequence sequence = sequences.get(each.labels());
      if (sequence == null) {
        pass(each, send);
      } else if (!each.alert().isResolved(now)) {
        hold(sequence, each, send);
      } else if (isSameIncident(sequence.current, each.alert())) {
        sequence.incidents.add(each);
        sequence.current = null;
        sequence.holdUntil = Instant.MAX;
        pending++;
      }
    }
    changed();
    return send;
  }

  private static boolean isSameIncident(@Nullable SentAlert held, Alert alert) {
    return held != null && held.alert().startsAt().equals(alert.startsAt());
  }

  private void pass(SentAlert alert, List<SentAlert> send) {
    long id = alert.labels().fingerprintBits();
    if (alert.alert().isResolved(loop.now())) {
      firingUntil.remove(id);
    } else {
      firingUntil.put(id, alert.alert().endsAt());
    }
    send.add(alert);
  }

  /// Between two incidents, nothing pages in the alert's place, so it does not wait.
  private void hold(Sequence sequence, SentAlert alert, List<SentAlert> send) {
    sequence.current = alert;
    sequence.holdUntil = sequence.since.plus(MAX_HOLD);
    if (!sequence.firing || !loop.now().isBefore(sequence.holdUntil)) {
      sequences.remove(alert.labels());
      end(sequence, send);
    }
  }

  /// Resolves the first incident, coalesces the others, and sends the alert that waited.
  private void end(Sequence sequence, List<SentAlert> send) {
    pending -= sequence.incidents.size();
    metrics.missedUnsent(sequence.incidents.size() - 1);
    send.add(sequence.incidents.getFirst());
    SentAlert current = sequence.current;
    if (current != null) {
      pass(current, send);
    }
  }

  /// Ends all sequences at shutdown, and returns what to send. Without a waiting alert, a firing
  /// incident is left to expire, so that it is still flushed.
  List<SentAlert> drain() {
    var send = new ArrayList<SentAlert>();
    for (Sequence sequence : sequences.values()) {
      if (sequence.current != null) {
        end(sequence, send);
      } else {
        metrics.missedUnsent(sequence.incidents.size() - 1);
      }
    }
    sequences.clear();
    firingUntil.clear();
    pending = 0;
    changed();
    return send;
  }

  private void changed() {
    metrics.missedPending(pending);
    if (!scheduled && !(sequences.isEmpty() && firingUntil.isEmpty())) {
      scheduled = true;
      loop.after(CHECK_INTERVAL, this::check);
    }
  }

  private void check() {
    scheduled = false;
    Instant now = loop.now();
    firingUntil.values().removeIf(until -> !until.isAfter(now));
    var send = new ArrayList<SentAlert>();
    sequences.values().removeIf(sequence -> !advance(sequence, now, send));
    changed();
    sender.accept(send);
  }

  /// Returns false if the sequence has ended.
  private boolean advance(Sequence sequence, Instant now, List<SentAlert> send) {
    boolean flushed = !now.isBefore(sequence.since.plus(FLUSH_TIME));
    if (!now.isBefore(sequence.holdUntil) || (flushed && sequence.incidents.size() == 1)) {
      end(sequence, send);
      return false;
    }
    if (flushed) {
      if (!sequence.firing) {
        sequence.incidents.removeFirst();
        pending--;
      }
      sequence.firing = !sequence.firing;
      sequence.since = now;
    }
    if (flushed || !now.isBefore(sequence.sentAt.plus(RESEND_INTERVAL))) {
      send.add(sequence.version(now));
    }
    return true;
  }
}
