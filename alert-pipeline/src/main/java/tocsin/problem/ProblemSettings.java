package tocsin.problem;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.labels.Labels;

/// The section `problems` of `tocsin.yml`.
///
/// @param alerts false leaves only the released alerts, and no copies of them
/// @param disabled alert names
/// @param labels for the routes, when the labels of lost alerts lead to nobody
/// @param lastResort a receiver
/// @param stopWatchdog whether an alert that needs the last resort inhibits `Watchdog`
public record ProblemSettings(
    boolean alerts,
    Set<String> disabled,
    Labels labels,
    Optional<String> lastResort,
    boolean stopWatchdog) {
  public static final ProblemSettings DEFAULT = defaults(System.getenv());

  /// The settings without a `tocsin.yml`. The chart passes its namespace in a variable, because the
  /// members that a rolling upgrade has not replaced yet would refuse a new key in the file.
  public static ProblemSettings defaults(Map<String, String> environment) {
    Labels labels = Labels.of("namespace", environment.getOrDefault("TOCSIN_NAMESPACE", ""));
    return new ProblemSettings(true, Set.of(), labels, Optional.empty(), false);
  }

  /// The same with `alerts: false`.
  public ProblemSettings releasedOnly() {
    return new ProblemSettings(false, disabled, Labels.EMPTY, Optional.empty(), false);
  }

  public boolean allows(ProblemKind.Alarm alarm) {
    return (alerts || alarm.isReleased())
        && !disabled.contains(alarm.name())
        && (lastResort.isPresent() || !alarm.name().equals(ProblemKind.LONG_SILENCE.alarmName()));
  }
}
