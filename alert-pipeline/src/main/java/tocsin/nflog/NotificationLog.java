package tocsin.nflog;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import tocsin.labels.Fingerprint;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;
import tocsin.replica.WriteResult;

/// The notification log, which deduplicates across flushes and members. It is read before each send
/// and written after it. Confined to the loop of its map.
public final class NotificationLog {
  /// The number of omitted alerts that an entry carries over for later resolution. Each takes eight
  /// bytes in every write of the entry.
  private static final int MAX_CARRIED_OVER = 50_000;

  /// How long an entry with unresolved alerts is kept. An alert can be acknowledged, silenced or
  /// undeliverable for this long.
  public static final Duration REMEMBERED = Duration.ofDays(30);

  /// An entry outlasts the lease under which it was sent. A lease without an entry puts its alerts
  /// in doubt, and their next blip would be notified.
  private static final Duration MIN_RETENTION = Duration.ofMinutes(65);

  /// The key of receiver data that marks a notification which nobody got. Its value must differ
  /// from that of the previous notification.
  public static final String ONLY_RECORDED = "tocsin.onlyRecorded";

  private final ReplicatedMap<LogKey, SharedEntry> map;
  private final EventLoop loop;
  private final Duration retention;
  private final IntConsumer onDropped;

  /// The entries with concurrent versions. Callers ask for an entry once for each of its alerts.
  private final Map<LogKey, LogEntry> combined = new HashMap<>();

  /// Creates a log that keeps entries for `retention`, and longer while they have unresolved
  /// alerts.
  ///
  /// @param onDropped gets the number of alerts that an entry had no room to carry over
  /// @param listener gets the local and replicated entries that contain something new
  public NotificationLog(
      ReplicatedMap<LogKey, SharedEntry> map,
      EventLoop loop,
      Duration retention,
      IntConsumer onDropped,
      BiConsumer<LogKey, LogEntry> listener) {
    this.onDropped = onDropped;
    this.map = map;
    this.loop = loop;
    this.retention = retention;
    map.watch((key, _, _) -> combined.remove(key));
    map.watch((key, before, after) ->
        after
            .map(SharedEntry::together)
            .filter(
                entry -> before.map(SharedEntry::together).filter(entry::addsNothingTo).isEmpty())
            .ifPresent(entry -> listener.accept(key, entry)));
  }

  /// The last notification, unless it has expired.
  public Optional<LogEntry> last(LogKey key) {
    return map.get(key)
        .map(entry ->
            entry.beside().isEmpty()
                ? entry.latest()
                : combined.computeIfAbsent(key, _ -> entry.together()));
  }

  /// The logical time of the last write.
  public Optional<Stamp> stamp(LogKey key) {
    return map.versioned(key).map(Versioned::stamp);
  }

  /// The member that wrote the entry, or the empty string.
  public String writer(LogKey key) {
    return map.versioned(key).map(found -> found.stamp().member()).orElse("");
  }

  /// A snapshot on which to base a later write.
  ///
  /// @param inDoubt the alerts in doubt
  public Basis basis(LogKey key, Set<Fingerprint> inDoubt) {
    return new Basis(map.versioned(key), inDoubt);
  }

  private Set<Fingerprint> needsResolution(
      Basis basis, Set<Fingerprint> firing, Set<Fingerprint> resolved) {
    Set<Fingerprint> kept = basis.kept();
    kept.removeIf(id -> firing.contains(id) || resolved.contains(id));
    if (kept.size() <= MAX_CARRIED_OVER) {
      return kept;
    }
    onDropped.accept(kept.size() - MAX_CARRIED_OVER);
    return kept.stream().sorted().limit(MAX_CARRIED_OVER).collect(Collectors.toSet());
  }

  /// Records a notification that was just delivered. Reports how far the write got, and does not
  /// wait for a stuck disk.
  ///
  /// @param basis the snapshot from before the send
  public CompletionStage<WriteResult> recordDelivery(
      LogKey key,
      Basis basis,
      Set<Fingerprint> firing,
      Set<Fingerprint> resolved,
      Map<String, String> receiverData,
      Duration repeatInterval) {
    return map.write(
        key, next(basis, delivered(basis, firing, resolved, receiverData), repeatInterval));
  }

  private LogEntry delivered(
      Basis basis,
      Set<Fingerprint> firing,
      Set<Fingerprint> resolved,
      Map<String, String> receiverData) {
    return new LogEntry(
        loop.now(),
        firing,
        resolved,
        needsResolution(basis, firing, resolved),
        withoutEarlierMark(basis, receiverData),
        Instant.EPOCH);
  }

  /// Integrations pass on the data of the previous notification.
  private static Map<String, String> withoutEarlierMark(Basis basis, Map<String, String> data) {
    String mark = data.get(ONLY_RECORDED);
    if (mark == null || !basis.last().flatMap(NotificationLog::markOf).equals(Optional.of(mark))) {
      return data;
    }
    var others = new HashMap<>(data);
    others.remove(ONLY_RECORDED);
    return others;
  }

  private static Optional<String> markOf(LogEntry entry) {
    return Optional.ofNullable(entry.receiverData().get(ONLY_RECORDED));
  }

  /// Records a notification that another system sent, unless this log has a later one. Further
  /// calls for the same notification add the alerts that have arrived since. A notification that
  /// contained none of the known alerts still replaces an older entry.
  ///
  /// An entry that is [#ONLY_RECORDED] is replaced whatever its time.
  public void inherit(LogKey key, LogEntry sent, Duration repeatInterval) {
    Basis basis = basis(key, Set.of());
    Optional<LogEntry> last = basis.last();
    if (last.flatMap(NotificationLog::markOf).isPresent()) {
      map.put(key, next(basis, sent, repeatInterval));
      return;
    }
    if ((last.isEmpty() && sent.firing().isEmpty() && sent.resolved().isEmpty())
        || last.filter(own -> own.at().isAfter(sent.at())).isPresent()) {
      return;
    }
    LogEntry entry = last.map(own -> own.inheriting(sent)).orElse(sent);
    if (!last.equals(Optional.of(entry))) {
      map.put(key, next(basis, entry, repeatInterval));
    }
  }

  /// Calls back for the key of each entry that still needs a resolved notification.
  public void forEachUnresolved(Consumer<LogKey> action) {
    map.forEach((key, entry) -> {
      if (!entry.together().awaited().isEmpty()) {
        action.accept(key);
      }
    });
  }

  /// Records that alerts resolved without a notification, so that their next occurrence counts as
  /// new.
  public void recordResolved(
      LogKey key, Basis basis, Set<Fingerprint> ended, Duration repeatInterval) {
    last(key)
        .ifPresent(last -> {
          Set<Fingerprint> needsResolution =
              new HashSet<>(needsResolution(basis, last.firing(), ended));
          needsResolution.addAll(last.resolvedWhileMuted());
          last.firing().stream().filter(ended::contains).forEach(needsResolution::add);
          map.put(key, next(basis, last.with(last.firing(), needsResolution), repeatInterval));
        });
  }

  /// Records that the receiver may consider these alerts resolved. They are sent again if they
  /// fire, and still need a resolution.
  public void doubt(LogKey key, Basis basis, Set<Fingerprint> refired, Duration repeatInterval) {
    last(key)
        .ifPresent(last -> {
          Set<Fingerprint> firing = new HashSet<>(last.firing());
          firing.removeAll(refired);
          Set<Fingerprint> needsResolution =
              new HashSet<>(needsResolution(basis, firing, Set.of()));
          needsResolution.addAll(last.resolvedWhileMuted());
          needsResolution.addAll(refired);
          map.put(key, next(basis, last.with(firing, needsResolution), repeatInterval));
        });
  }

  /// Adds the snapshot's alerts in doubt to the entry, so that they will be resolved.
  public void keepInDoubt(LogKey key, Basis basis, Duration repeatInterval) {
    if (basis.inDoubt().isEmpty()) {
      return;
    }
    LogEntry last = basis.last().orElseGet(() -> delivered(basis, Set.of(), Set.of(), Map.of()));
    var needsResolution = new HashSet<>(needsResolution(basis, last.firing(), last.resolved()));
    needsResolution.addAll(last.resolvedWhileMuted());
    map.put(key, next(basis, last.with(last.firing(), needsResolution), repeatInterval));
  }

  private SharedEntry next(Basis basis, LogEntry entry, Duration repeatInterval) {
    Duration kept =
        entry.awaited().isEmpty()
            ? longer(shortRetention(repeatInterval), MIN_RETENTION)
            : shortRetention(repeatInterval).plus(longer(retention, REMEMBERED));
    return basis.followedBy(entry.until(loop.now().plus(kept)));
  }

  /// Alertmanager's retention. With unresolved alerts it is added to the long retention, because an
  /// acknowledgement can be a repeat interval newer than the entry.
  private Duration shortRetention(Duration repeatInterval) {
    Duration twice = repeatInterval.multipliedBy(2);
    return twice.compareTo(retention) < 0 ? twice : retention;
  }

  private static Duration longer(Duration a, Duration b) {
    return a.compareTo(b) > 0 ? a : b;
  }
}
