package tocsin.late.hidden;

import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import tocsin.duration.Instants;
import tocsin.labels.Labels;
import tocsin.late.hold.Lifetime;
import tocsin.late.hold.Period;

/// What the next search for hidden incidents must check about one alert.
///
/// @param labels the alert's labels if it is doubted, and otherwise none
/// @param doubted the times in which it was taken to inhibit others, and may not have fired
/// @param from its own incidents are judged if they last beyond this; `Instant.MAX` for none
public record Recheck(Labels labels, List<Period> doubted, Instant from, Instant writtenAt) {
  /// Copies the list.
  public Recheck {
    doubted = List.copyOf(doubted);
  }

  static Recheck done(Instant now) {
    return new Recheck(Labels.EMPTY, List.of(), Instant.MAX, now);
  }

  boolean isPending() {
    return !doubted.isEmpty() || judgesIncidents();
  }

  boolean judgesIncidents() {
    return from.isBefore(Instant.MAX);
  }

  Stream<Lifetime> doubts() {
    return doubted.stream().map(each -> new Lifetime(labels, each.start(), each.end()));
  }

  Recheck and(Recheck later) {
    return new Recheck(
        doubted.isEmpty() ? later.labels : labels,
        Stream.concat(doubted.stream(), later.doubted.stream()).distinct().toList(),
        Instants.earlier(from, later.from),
        later.writtenAt);
  }
}
