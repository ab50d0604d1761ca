package tocsin.history;

import java.util.List;
import java.util.function.Predicate;
import tocsin.labels.Fingerprint;

/// A bounded log of events. Adding never blocks; searching may.
public interface History {
  /// Adds an event.
  void add(Event event);

  /// Up to `most` of the newest matching events, oldest first.
  List<Event> find(Predicate<Event> wanted, int most);

  /// What happened to an alert, oldest first.
  default List<Event> of(Fingerprint alert, int most) {
    return find(event -> event.alerts().contains(alert), most);
  }
}
