package tocsin.jepsen.check;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

/// The partitions and total outages of a history.
final class Outages {
  /// The seconds after a partition in which it still explains a duplicate.
  private static final long GRACE_SECONDS = 10;

  /// Faults that kill members. Their detail starts with the victims.
  private static final Set<String> DEADLY =
      Set.of("kill", "kill-some", "kill-all", "torn-tail", "corrupt-tail");

  private final List<Span> spans = new ArrayList<>();
  private final List<Span> outages = new ArrayList<>();

  private record Span(Instant from, Instant to) {
    /// The intersection, which ends before it starts if it is empty.
    Span and(Span other) {
      return new Span(
          from.isAfter(other.from) ? from : other.from, to.isBefore(other.to) ? to : other.to);
    }

    long millis() {
      return Math.max(0, Duration.between(from, to).toMillis());
    }

    boolean overlaps(Instant start, Instant end) {
      return from.isBefore(end) && to.plusSeconds(GRACE_SECONDS).isAfter(start);
    }
  }

  /// Members that did not run.
  private record Absence(Span span, Set<String> members) {
    /// The overlap of two absences, if together they cover all members.
    Optional<Span> with(Absence other, Set<String> all) {
      var gone = new HashSet<>(members);
      gone.addAll(other.members);
      return Optional.of(span.and(other.span))
          .filter(both -> both.from.isBefore(both.to) && gone.containsAll(all));
    }
  }

  /// Different faults may overlap.
  Outages(History history) {
    Map<String, Instant> open = new HashMap<>();
    var absences = new ArrayList<Absence>();
    for (Event event : history.of("faults")) {
      if (event.outcome() == Outcome.INVOKED) {
        open.put(event.kind(), event.at());
      } else if (open.containsKey(event.kind())) {
        var span = new Span(open.remove(event.kind()), event.at());
        if (event.detail().contains("divides")) {
          spans.add(span);
        }
        if (DEADLY.contains(event.kind())) {
          String victims = event.detail().split(" ", 2)[0];
          absences.add(new Absence(span, Set.of(victims.split(","))));
        }
      }
    }
    Set<String> members = members(history);
    var alone = new ArrayList<Span>();
    for (int i = 0; i < absences.size(); i++) {
      for (Absence other : absences.subList(i, absences.size())) {
        absences.get(i).with(other, members).ifPresent(alone::add);
      }
    }
    alone.sort(Comparator.comparing(Span::from));
    for (Span each : alone) {
      // Overlapping outages count once.
      Instant counted = outages.isEmpty() ? Instant.MIN : outages.getLast().to();
      Instant from = each.from().isAfter(counted) ? each.from() : counted;
      if (from.isBefore(each.to())) {
        outages.add(new Span(from, each.to()));
      }
    }
  }

  /// The initial members. Some faults add more temporarily.
  private static Set<String> members(History history) {
    return history.events().stream()
        .takeWhile(event -> !event.workload().equals("faults"))
        .map(Event::member)
        .filter(member -> !member.isEmpty())
        .collect(Collectors.toSet());
  }

  /// The time between two instants during which at least one member ran.
  long livedMillis(Instant start, Instant end) {
    var asked = new Span(start, end);
    long away = outages.stream().mapToLong(span -> span.and(asked).millis()).sum();
    return Duration.between(start, end).toMillis() - away;
  }

  /// The number of partitions in a time range.
  long during(Instant start, Instant end) {
    return spans.stream().filter(span -> span.overlaps(start, end)).count();
  }
}
