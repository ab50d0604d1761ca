package tocsin.server.shadow.rules;

import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.labels.Labels;
import tocsin.server.shadow.rules.ComparisonResult.Result;
import tocsin.server.shadow.rules.ComparisonResult.Subject;

/// The current and past findings of one rule. For each result, it lists [#MAX_LISTED] current and
/// as many past ones. Further current findings are only counted, and older past ones are dropped.
final class FindingLog {
  static final int MAX_LISTED = 20;

  private final SequencedMap<Key, ComparisonResult> open = new LinkedHashMap<>();
  private final List<ComparisonResult> ended = new ArrayList<>();

  /// A rule can differ for several reasons at once.
  private record Key(Subject subject, Labels labels, Cause.Reason reason) {
    static Key of(ComparisonResult finding) {
      return new Key(
          finding.subject(),
          finding.labels(),
          finding.subject() == Subject.RULE ? finding.cause().reason() : Cause.Reason.NONE);
    }
  }

  /// Continues from what this or another member has published.
  FindingLog(List<ComparisonResult> published) {
    for (ComparisonResult finding : published) {
      if (finding.until().isPresent()) {
        ended.add(finding);
      } else {
        open.put(Key.of(finding), finding);
      }
    }
  }

  Optional<ComparisonResult> current(Subject subject, Labels labels) {
    return Optional.ofNullable(open.get(new Key(subject, labels, Cause.Reason.NONE)));
  }

  List<ComparisonResult> current(Subject subject) {
    return open.values().stream().filter(finding -> finding.subject() == subject).toList();
  }

  /// Sets a current finding. It keeps its start if its result is unchanged; otherwise an earlier
  /// difference ends.
  void put(ComparisonResult finding, Instant now) {
    Key key = Key.of(finding);
    ComparisonResult before = open.get(key);
    if (before != null && before.result() == finding.result()) {
      open.put(key, before.as(finding.result(), finding.cause()));
      return;
    }
    if (before != null && before.result().isDifference()) {
      end(before, now);
    }
    open.put(key, finding);
  }

  /// Replaces all current findings about a subject.
  void replace(Subject subject, List<ComparisonResult> findings, Instant now) {
    Set<Key> kept = findings.stream().map(Key::of).collect(Collectors.toSet());
    for (ComparisonResult finding : current(subject)) {
      if (!kept.contains(Key.of(finding))) {
        end(finding, now);
      }
    }
    findings.forEach(finding -> put(finding, now));
  }

  /// Moves a finding to the past. A definition that was corrected leaves no trace.
  void end(ComparisonResult finding, Instant now) {
    drop(finding);
    if (finding.result() == Result.UNDECIDED || finding.subject() == Subject.RULE) {
      return;
    }
    ended.addFirst(finding.endedAt(now));
    ended.stream()
        .filter(each -> each.result() == finding.result())
        .skip(MAX_LISTED)
        .findFirst()
        .ifPresent(ended::remove);
  }

  void drop(ComparisonResult finding) {
    open.remove(Key.of(finding));
  }

  /// The findings to publish.
  ///
  /// @param unlisted receives the number of current ones that are left out
  List<ComparisonResult> listed(Map<Result, Integer> unlisted, Instant now) {
    ended.removeIf(
        finding -> finding.until().orElseThrow().plus(ComparisonSchema.RETENTION).isBefore(now));
    var listed = new ArrayList<ComparisonResult>();
    var counts = new EnumMap<Result, Integer>(Result.class);
    for (ComparisonResult finding : open.values()) {
      if (counts.merge(finding.result(), 1, Integer::sum) <= MAX_LISTED) {
        listed.add(finding);
      } else {
        unlisted.merge(finding.result(), 1, Integer::sum);
      }
    }
    listed.addAll(ended);
    return listed;
  }
}
