package tocsin.rules;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.labels.Labels;

/// What rules send at one time. The parts take effect in this order, which keeps the incidents of
/// each alert in theirs.
///
/// @param rewound the recent incidents of alerts after a rewind, oldest first. Several may have
///   been sent as one, and one that was sent without having begun lasts a millisecond
/// @param held current alerts that have ended on the samples so far, and whose resolution waits for
///   late ones. Each has the end that it would get
/// @param foundLate current alerts that have fired at times when they were not sent as firing
/// @param ended resolutions
/// @param missed incidents from a backlog or from missed evaluations, which ended before they were
///   sent as firing. Each is a resolved alert with its original start and end
/// @param overtaken missed incidents of alerts that have been sent as firing again since. They
///   belong in the history, and must not end those alerts
/// @param current the alerts that fire or are held
public record AlertChanges(
    List<Alert> rewound,
    List<Alert> held,
    List<Alert> foundLate,
    List<Alert> ended,
    List<Alert> missed,
    List<Alert> overtaken,
    List<Alert> current) {
  public static final AlertChanges NONE = of(_ -> List.of());

  private interface Part extends Function<AlertChanges, List<Alert>> {}

  private static AlertChanges of(Function<Part, List<Alert>> make) {
    return new AlertChanges(
        make.apply(AlertChanges::rewound),
        make.apply(AlertChanges::held),
        make.apply(AlertChanges::foundLate),
        make.apply(AlertChanges::ended),
        make.apply(AlertChanges::missed),
        make.apply(AlertChanges::overtaken),
        make.apply(AlertChanges::current));
  }

  /// Only these current alerts.
  public static AlertChanges ofCurrent(List<Alert> alerts) {
    return new AlertChanges(
        List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), alerts);
  }

  /// The changes of several rules as one, so that no alert outruns one that inhibits it.
  public static AlertChanges join(List<AlertChanges> all) {
    return of(part -> {
      var alerts = new ArrayList<Alert>();
      all.forEach(each -> alerts.addAll(part.apply(each)));
      return alerts;
    });
  }

  /// Replaces each part that has alerts.
  public AlertChanges map(UnaryOperator<List<Alert>> change) {
    return of(part -> part.apply(this).isEmpty() ? List.of() : change.apply(part.apply(this)));
  }

  /// The changes of some alerts.
  public AlertChanges only(Predicate<Labels> selected) {
    return map(alerts -> alerts.stream().filter(alert -> selected.test(alert.labels())).toList());
  }

  /// The alerts that are resolved or held afterwards. Neither kind inhibits others.
  public Set<Labels> ending() {
    var labels = new HashSet<Labels>();
    Stream.concat(ended.stream(), missed.stream()).forEach(alert -> labels.add(alert.labels()));
    if (!labels.isEmpty()) {
      current.forEach(alert -> labels.remove(alert.labels()));
    }
    held.forEach(alert -> labels.add(alert.labels()));
    return labels;
  }

  /// Whether it has anything but current alerts and resolutions, which rules send repeatedly.
  public boolean hasLateData() {
    return !Stream.of(rewound, held, foundLate, missed, overtaken).allMatch(List::isEmpty);
  }

  public boolean isEmpty() {
    return current.isEmpty() && ended.isEmpty() && !hasLateData();
  }
}
