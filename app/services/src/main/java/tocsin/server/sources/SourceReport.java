package tocsin.server.sources;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import tocsin.config.settings.SourceProblem;
import tocsin.labels.Labels;
import tocsin.labels.Scope;

/// The senders of samples, as one member sees them.
///
/// @param sources sorted by labels
public record SourceReport(List<Source> sources, List<SourceProblem> problems) {
  public static final SourceReport NONE = new SourceReport(List.of(), List.of());

  public enum State {
    SENDING,
    /// It is overdue, but this member has not been able to receive for the whole timeout.
    WAITING,
    SILENT,
    /// Its targets have stopped, while others from the same write requests go on.
    STOPPED,
    /// It sends no `up` and is not expected, the timeout is off, or its silence needs no alert.
    UNWATCHED,
    /// No entry of `per_source` allows it.
    EXCLUDED,
    /// A person has said that it is gone on purpose. It is watched again when it sends.
    RETIRED;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// One Prometheus, or one HA pair.
  ///
  /// @param labels empty if all senders are one source
  /// @param delay the age of its last sample when this member noticed it
  /// @param series the number of its series in memory
  /// @param files the rule files that run for it
  public record Source(
      Labels labels,
      State state,
      Optional<Instant> lastSample,
      Optional<Duration> delay,
      int series,
      List<String> files) {
    /// Such as `cluster=eu`.
    public String name() {
      return nameOf(labels);
    }
  }

  /// The name of the source with these labels.
  public static String nameOf(Labels source) {
    var name = new StringJoiner(",").setEmptyValue("all");
    source.forEachLabel((label, value) -> name.add(label + "=" + value));
    return name.toString();
  }

  /// What a reader may see. Problems name other sources, so a team sees none.
  public SourceReport within(Optional<Scope> reader) {
    return reader
        .map(team ->
            new SourceReport(
                sources.stream().filter(each -> team.contains(each.labels())).toList(), List.of()))
        .orElse(this);
  }
}
