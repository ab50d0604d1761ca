package tocsin.server.shadow;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.duration.DurationText;
import tocsin.server.shadow.ShadowReport.Result;
import tocsin.server.shadow.ShadowReport.Row;

/// Pairs both systems' notifications for one group and receiver, closest in time first.
final class GroupComparison {
  /// Equal notifications that are further apart, beyond the tolerance, are separate events.
  private static final Duration MAX_DELAY = Duration.ofMinutes(30);

  /// How many neighbours in time are searched, which keeps the cost linear.
  private static final int MAX_NEIGHBOURS = 16;

  private final List<Observation> timeline;
  private final Duration tolerance;
  private final boolean receiverIsCopied;

  private record Candidate(int first, int second, Duration gap) {}

  private GroupComparison(
      List<Observation> timeline, Duration tolerance, boolean receiverIsCopied) {
    this.timeline = timeline;
    this.tolerance = tolerance;
    this.receiverIsCopied = receiverIsCopied;
  }

  /// Compares all groups, and returns the newest rows first.
  static List<Row> compare(List<Observation> all, Duration tolerance, Instant now) {
    Set<String> copied =
        all.stream()
            .filter(Observation::fromAlertmanager)
            .map(Observation::receiver)
            .collect(Collectors.toSet());
    Map<List<String>, List<Observation>> groups =
        all.stream()
            .sorted(Comparator.comparing(Observation::at))
            .collect(Collectors.groupingBy(each -> List.of(each.receiver(), each.groupKey())));
    var rows = new ArrayList<Row>();
    for (List<Observation> group : groups.values()) {
      rows.addAll(
          new GroupComparison(group, tolerance, copied.contains(group.getFirst().receiver()))
              .rows(now));
    }
    rows.sort(Comparator.comparing(row -> row.notification().at(), Comparator.reverseOrder()));
    return rows;
  }

  private List<Row> rows(Instant now) {
    var rows = new TreeMap<Integer, Row>();
    var paired = new BitSet();
    var inSync = new BitSet();
    for (Candidate pair : candidates()) {
      if (!paired.get(pair.first()) && !paired.get(pair.second())) {
        paired.set(pair.first());
        paired.set(pair.second());
        boolean isCopyFirst = timeline.get(pair.first()).fromAlertmanager();
        int copy = isCopyFirst ? pair.first() : pair.second();
        int own = isCopyFirst ? pair.second() : pair.first();
        rows.put(own, paired(timeline.get(copy), timeline.get(own)));
        boolean isSame = Difference.of(timeline.get(copy)).isEmpty();
        inSync.set(own, isSame && pair.gap().compareTo(tolerance) <= 0);
      }
    }
    for (int i = paired.nextClearBit(0); i < timeline.size(); i = paired.nextClearBit(i + 1)) {
      rows.put(i, unpaired(i, now));
    }
    if (timeline.stream().anyMatch(each -> Difference.of(each).isPresent())) {
      var deliberate = new DeliberateDifferences(timeline, inSync, tolerance);
      rows.replaceAll((index, row) -> deliberate.apply(row, index));
    }
    return List.copyOf(rows.values());
  }

  private List<Candidate> candidates() {
    var candidates = new ArrayList<Candidate>();
    for (int second = 1; second < timeline.size(); second++) {
      for (int first = Math.max(0, second - MAX_NEIGHBOURS); first < second; first++) {
        Observation a = timeline.get(first);
        Observation b = timeline.get(second);
        Duration gap = Duration.between(a.at(), b.at());
        if (a.fromAlertmanager() != b.fromAlertmanager()
            && a.isEquivalent(b)
            && gap.compareTo(MAX_DELAY.plus(tolerance)) <= 0) {
          candidates.add(new Candidate(first, second, gap));
        }
      }
    }
    candidates.sort(Comparator.comparing(Candidate::gap));
    return candidates;
  }

  private Row paired(Observation copy, Observation own) {
    Duration delay = Duration.between(copy.at(), own.at());
    String timing =
        "Tocsin was " + text(delay.abs()) + (delay.isNegative() ? " earlier" : " later");
    if (delay.compareTo(tolerance) > 0) {
      String cause =
          copy.hasCause()
              ? copy.diagnosis()
              : "It had the alerts unmuted; compare group timers and rate limits";
      return new Row(Result.LATE, copy, Optional.of(delay), timing + ". " + cause);
    }
    String contents = copy.firing() == 0 ? "Both resolved the group" : "Same firing alerts";
    return new Row(
        Result.MATCHING,
        copy,
        Optional.of(delay),
        (copy.truncated() > 0 ? "Same number of alerts (the copy is truncated)" : contents)
            + "; "
            + timing);
  }

  private Row unpaired(int index, Instant now) {
    Observation sent = timeline.get(index);
    if (sent.at().plus(tolerance).isAfter(now)) {
      return new Row(
          Result.PENDING,
          sent,
          Optional.empty(),
          "Waiting for " + system(!sent.fromAlertmanager()));
    }
    return new Row(
        sent.fromAlertmanager() ? Result.MISSING : Result.EXTRA,
        sent,
        Optional.empty(),
        sent.hasCause() ? sent.diagnosis() : inferReason(index));
  }

  /// Explains a difference by the other system's closest notification.
  private String inferReason(int index) {
    if (!receiverIsCopied) {
      return "No copy has arrived for this receiver; check its webhook in Alertmanager";
    }
    Observation sent = timeline.get(index);
    String other = system(!sent.fromAlertmanager());
    Optional<Observation> closest =
        timeline
            .subList(
                Math.max(0, index - MAX_NEIGHBOURS),
                Math.min(timeline.size(), index + MAX_NEIGHBOURS))
            .stream()
            .filter(each -> each.fromAlertmanager() != sent.fromAlertmanager())
            .min(Comparator.comparing(each -> Duration.between(each.at(), sent.at()).abs()));
    if (closest.isEmpty()) {
      return sent.fromAlertmanager()
          ? "Tocsin had the alerts unmuted, but has not notified this group; compare"
              + " group_wait"
          : "No copy has arrived for this group: Alertmanager notified it before the"
              + " trial, or groups or times it differently";
    }
    Duration gap = Duration.between(sent.at(), closest.get().at());
    String when = text(gap.abs()) + (gap.isNegative() ? " earlier" : " later");
    return closest.get().isEquivalent(sent)
        ? "Repeat or duplicate: %s notified the same alerts %s".formatted(other, when)
        : "Different alerts: %s notified %d firing and %d resolved %s"
            .formatted(other, closest.get().firing(), closest.get().resolved(), when);
  }

  private static String system(boolean isAlertmanager) {
    return isAlertmanager ? "Alertmanager" : "Tocsin";
  }

  private static String text(Duration duration) {
    return DurationText.format(
        duration.truncatedTo(duration.toSeconds() == 0 ? ChronoUnit.MILLIS : ChronoUnit.SECONDS));
  }
}
