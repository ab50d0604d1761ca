package tocsin.nflog;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.labels.Fingerprint;
import tocsin.replica.Replication;
import tocsin.replica.Stamp;
import tocsin.replica.Versioned;

/// The replicated value of a log entry.
///
/// A write replaces the versions that its writer knew. Concurrent writes are both kept, so an alert
/// notified by one side of a partition is still resolved. See Preguiça and others: *Dotted Version
/// Vectors: Logical Clocks for Optimistic Replication* (2010).
///
/// @param latest the newest version, which has the entry's stamp
/// @param beside concurrent versions, newest first
/// @param known for each member, the last write that has been replaced
public record SharedEntry(
    LogEntry latest, List<Versioned<LogEntry>> beside, Map<String, Long> known) {
  /// The size limit of the version vector. The oldest members are dropped.
  private static final int MAX_KNOWN = 32;

  private static final Comparator<Map.Entry<String, Long>> NEWEST_FIRST =
      Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
          .thenComparing(Map.Entry.comparingByKey());

  /// Copies the collections.
  public SharedEntry {
    beside = List.copyOf(beside);
    known = Map.copyOf(known);
  }

  /// A value that replaces nothing.
  public static SharedEntry first(LogEntry version) {
    return new SharedEntry(version, List.of(), Map.of());
  }

  /// A value that replaces `before`.
  static SharedEntry after(Versioned<SharedEntry> before, LogEntry version) {
    return new SharedEntry(version, List.of(), Side.of(before).taken);
  }

  /// One operand of a merge.
  ///
  /// @param versions the current versions, newest first
  /// @param taken for each member, the last write that is included
  private record Side(TreeMap<Stamp, LogEntry> versions, Map<String, Long> taken) {
    static Side of(Versioned<SharedEntry> entry) {
      var versions = new TreeMap<Stamp, LogEntry>(Comparator.reverseOrder());
      versions.put(entry.stamp(), entry.value().latest);
      entry.value().beside.forEach(version -> versions.put(version.stamp(), version.value()));
      var taken = new HashMap<>(entry.value().known);
      versions.keySet().forEach(stamp -> taken.merge(stamp.member(), stamp.hlc(), Side::later));
      return new Side(versions, taken);
    }

    static long later(long a, long b) {
      return Long.compareUnsigned(a, b) >= 0 ? a : b;
    }

    /// Whether a version has been replaced.
    boolean hasReplaced(Stamp version) {
      Long upTo = taken.get(version.member());
      return upTo != null
          && Long.compareUnsigned(version.hlc(), upTo) <= 0
          && !versions.containsKey(version);
    }
  }

  /// Merges two values. Commutative, associative and idempotent.
  ///
  /// @param same chooses between versions with equal stamps, which only a broken clock produces
  static Versioned<SharedEntry> joined(
      Versioned<SharedEntry> a, Versioned<SharedEntry> b, BinaryOperator<LogEntry> same) {
    var left = Side.of(a);
    var right = Side.of(b);
    var versions = new TreeMap<>(left.versions);
    right.versions.forEach((stamp, version) -> versions.merge(stamp, version, same));
    Stamp newest = versions.firstKey();
    versions
        .keySet()
        .removeIf(stamp ->
            !stamp.equals(newest) && (left.hasReplaced(stamp) || right.hasReplaced(stamp)));
    var taken = new HashMap<>(left.taken);
    right.taken.forEach((member, hlc) -> taken.merge(member, hlc, Side::later));
    versions.keySet().forEach(stamp -> taken.remove(stamp.member(), stamp.hlc()));
    LogEntry latest = Objects.requireNonNull(versions.remove(newest));
    var beside = new ArrayList<Versioned<LogEntry>>(versions.size());
    versions.forEach((stamp, version) -> beside.add(new Versioned<>(version, stamp)));
    return new Versioned<>(new SharedEntry(latest, beside, bounded(taken)), newest);
  }

  private static Map<String, Long> bounded(Map<String, Long> taken) {
    if (taken.size() <= MAX_KNOWN) {
      return taken;
    }
    return taken.entrySet().stream()
        .sorted(NEWEST_FIRST)
        .limit(MAX_KNOWN)
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /// Combines concurrent versions. If one sent an alert as firing and another resolved it, the
  /// later one wins. Within the clock skew their order is unknown, so the alert is in doubt: it is
  /// sent again if it fires, and resolved again if it does not. So is one that a later version
  /// lacks, because that side may have resolved it in a notification in between.
  public LogEntry together() {
    if (beside.isEmpty()) {
      return latest;
    }
    var versions = new ArrayList<LogEntry>();
    versions.add(latest);
    beside.forEach(version -> versions.add(version.value()));
    Duration skew = Replication.CLOCKS_APART;
    Set<Fingerprint> firing = unresolved(versions, LogEntry::notified, skew.negated());
    Instant recently =
        Collections.max(versions, Comparator.comparing(LogEntry::at)).at().minus(skew);
    firing.removeIf(id ->
        versions.stream().noneMatch(each -> !each.at().isBefore(recently) && each.awaits(id)));
    firing.removeAll(markedUnsent(versions));
    Set<Fingerprint> needsResolution = unresolved(versions, LogEntry::awaited, skew);
    needsResolution.removeAll(firing);
    Set<Fingerprint> resolvedWhileMuted = unresolved(versions, LogEntry::resolvedWhileMuted, skew);
    resolvedWhileMuted.removeIf(id -> firing.contains(id) || needsResolution.contains(id));
    firing.addAll(resolvedWhileMuted);
    needsResolution.addAll(resolvedWhileMuted);
    Set<Fingerprint> resolved = new HashSet<>();
    versions.forEach(version -> resolved.addAll(version.resolved()));
    resolved.removeAll(firing);
    resolved.removeAll(needsResolution);
    Instant expiresAt =
        versions.stream().map(LogEntry::expiresAt).max(Comparator.naturalOrder()).orElseThrow();
    return new LogEntry(
        latest.at(), firing, resolved, needsResolution, latest.receiverData(), expiresAt);
  }

  /// Members can mark different alerts of the last notification as unsent at once. All marks count.
  private static Set<Fingerprint> markedUnsent(List<LogEntry> versions) {
    Instant last = Collections.max(versions, Comparator.comparing(LogEntry::at)).at();
    List<LogEntry> copies = versions.stream().filter(each -> each.at().equals(last)).toList();
    return copies.size() == 1
        ? Set.of()
        : copies.stream().flatMap(each -> each.carriedOver().stream()).collect(Collectors.toSet());
  }

  /// The alerts that some version lists and that none resolves more than a margin later.
  private static Set<Fingerprint> unresolved(
      List<LogEntry> versions, Function<LogEntry, Set<Fingerprint>> listed, Duration margin) {
    Set<Fingerprint> unresolved = new HashSet<>();
    for (LogEntry version : versions) {
      listed.apply(version).stream()
          .filter(id -> !isResolvedAfter(id, version.at().plus(margin), versions))
          .forEach(unresolved::add);
    }
    return unresolved;
  }

  private static boolean isResolvedAfter(Fingerprint id, Instant time, List<LogEntry> versions) {
    return versions.stream()
        .filter(version -> version.resolved().contains(id))
        .anyMatch(version -> version.at().isAfter(time));
  }
}
