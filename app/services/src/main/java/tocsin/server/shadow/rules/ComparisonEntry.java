package tocsin.server.shadow.rules;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import tocsin.rules.group.SourceGroups;

/// A value of the replicated map `shadow-rules`.
public sealed interface ComparisonEntry {
  /// When it was written.
  Instant at();

  /// The outcome of the last round.
  ///
  /// @param warnings why the comparison is incomplete, or alerts may be lost
  /// @param notes advice that does not make it wrong
  record Round(Instant at, List<String> warnings, List<String> notes) implements ComparisonEntry {}

  /// A rule that neither side has any more.
  record Removed(Instant at) implements ComparisonEntry {}

  /// The comparison of one rule.
  ///
  /// @param position orders the rules of a group
  /// @param since when the comparison began
  /// @param unlisted the number of current findings that are only counted
  record Rule(
      Instant at,
      Name name,
      int position,
      Mode mode,
      Instant since,
      List<ComparisonResult> findings,
      Map<ComparisonResult.Result, Integer> unlisted)
      implements ComparisonEntry {
    Rule writtenAt(Instant time) {
      return new Rule(time, name, position, mode, since, findings, unlisted);
    }
  }

  /// Where a rule is, and what it is called.
  record Name(String file, String group, String rule, boolean alerting) {
    /// Identifies the group without its directory, which differs between machines.
    String groupKey() {
      String source = SourceGroups.sourceIn(file);
      return source.isEmpty() ? writtenGroupKey() : writtenGroupKey() + ";" + source;
    }

    /// The same for the copies of all sources.
    String writtenGroupKey() {
      return file.substring(file.lastIndexOf('/') + 1) + ";" + group;
    }
  }

  /// How far a rule has moved. The names are stored.
  enum Mode {
    /// Tocsin has not loaded it.
    ABSENT,
    /// Tocsin evaluates it without notifying.
    SHADOW,
    /// Both sides notify.
    LIVE,
    /// Only Tocsin has it, and notifies.
    MOVED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
