package tocsin.jepsen.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// Decides which duplicates a crash explains: one for each sender that died between a delivery and
/// its log entry.
///
/// That interval ends when another member is seen to have the entry, and at the latest
/// [#LOG_TIMEOUT] after the receiver's response.
final class Crashes {
  /// How long a sender may take to write and replicate a log entry.
  private static final Duration LOG_TIMEOUT = Duration.ofSeconds(1);

  private final List<Crash> crashes = new ArrayList<>();

  /// A firing notification that the receiver accepted.
  ///
  /// @param sender empty if unknown
  record Delivery(String sender, Instant arrived, Instant responded) {}

  private record Crash(String member, Instant killed, Instant restarted) {
    /// A request may arrive after its sender's death, so any that arrives before the restart is
    /// from the killed process.
    boolean interrupted(Delivery delivery) {
      return member.equals(delivery.sender())
          && delivery.arrived().isBefore(restarted)
          && killed.isBefore(delivery.responded().plus(LOG_TIMEOUT));
    }
  }

  Crashes(History history) {
    Map<String, Instant> down = new HashMap<>();
    for (Event event : history.of("crashes")) {
      if (event.outcome() == Outcome.INVOKED) {
        down.putIfAbsent(event.member(), event.at());
      } else if (down.containsKey(event.member())) {
        crashes.add(new Crash(event.member(), down.remove(event.member()), event.at()));
      }
    }
    down.forEach((member, killed) -> crashes.add(new Crash(member, killed, Instant.MAX)));
  }

  /// The number of duplicates of one alert that crashes explain.
  ///
  /// @param deliveries in order of arrival
  /// @param logged the times at which a surviving member had a log entry for the alert
  long explained(List<Delivery> deliveries, List<Instant> logged) {
    var unused = new ArrayList<>(crashes);
    for (int i = 1; i < deliveries.size(); i++) {
      Instant repeated = deliveries.get(i).arrived();
      List<Delivery> unlogged =
          deliveries.subList(0, i).stream()
              .filter(earlier -> !anyBetween(logged, earlier.arrived(), repeated))
              .toList();
      unused.stream()
          .filter(crash -> crash.killed().isBefore(repeated))
          .filter(crash -> unlogged.stream().anyMatch(crash::interrupted))
          .findFirst()
          .ifPresent(unused::remove);
    }
    return (long) crashes.size() - unused.size();
  }

  private static boolean anyBetween(List<Instant> times, Instant from, Instant to) {
    return times.stream().anyMatch(time -> time.isAfter(from) && time.isBefore(to));
  }
}
