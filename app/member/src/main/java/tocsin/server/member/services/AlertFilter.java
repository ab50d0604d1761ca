package tocsin.server.member.services;

import java.util.List;
import java.util.function.Predicate;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.notify.Receiver;

/// Selects alerts. As in Alertmanager, an alert that is muted for several reasons is included only
/// if all of them are selected.
///
/// @param matchers those that `labels` checks, if known; they only narrow the search
/// @param active includes unmuted alerts
/// @param muted includes alerts that a time interval mutes
public record AlertFilter(
    Predicate<Labels> labels,
    List<Matcher> matchers,
    Predicate<Receiver> receivers,
    boolean active,
    boolean silenced,
    boolean inhibited,
    boolean muted) {
  /// All alerts.
  public static final AlertFilter ALL = of(_ -> true);

  /// Selects by labels alone.
  public static AlertFilter of(Predicate<Labels> labels) {
    return new AlertFilter(labels, List.of(), _ -> true, true, true, true, true);
  }
}
