package tocsin.jepsen.check;

import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.history.History;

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

/// When the members could not all talk to one another, and when none of them ran.
final class Divisions {
    /// What a fault has divided may still be told twice for a short while after it.
    private static final long AFTERWARDS = 10;

    /// Faults that kill members, and say first which.
    private static final Set<String> DEADLY =
            Set.of("kill", "kill-some", "kill-all", "torn-tail", "corrupt-tail");

    /// How long a sender may take to record a delivery, and the harness to kill it.
    private static final Duration IN_FLIGHT = Duration.ofSeconds(1);

    private final List<Span> spans = new ArrayList<>();
    private final List<Span> outages = new ArrayList<>();
    private final List<Instant> crashes = new ArrayList<>();

    private record Span(Instant from, Instant to) {
        /// What two have in common; it ends before it begins when that is nothing.
        Span and(Span other) {
            return new Span(
                    from.isAfter(other.from) ? from : other.from,
                    to.isBefore(other.to) ? to : other.to);
        }

        long millis() {
            return Math.max(0, Duration.between(from, to).toMillis());
        }

        boolean overlaps(Instant start, Instant end) {
            return from.isBefore(end) && to.plusSeconds(AFTERWARDS).isAfter(start);
        }
    }

    /// Members that did not run.
    private record Absence(Span span, Set<String> members) {
        /// The time in which neither those ran nor others.
        Optional<Span> with(Absence other, Set<String> all) {
            var gone = new HashSet<>(members);
            gone.addAll(other.members);
            return Optional.of(span.and(other.span))
                    .filter(both -> both.from.isBefore(both.to) && gone.containsAll(all));
        }
    }

    /// Those of a history. Faults may overlap, but no fault itself.
    Divisions(History history) {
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
                    crashes.add(span.from());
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
            // Time that two of them have in common counts once.
            Instant counted = outages.isEmpty() ? Instant.MIN : outages.getLast().to();
            Instant from = each.from().isAfter(counted) ? each.from() : counted;
            if (from.isBefore(each.to())) {
                outages.add(new Span(from, each.to()));
            }
        }
    }

    /// Those that clients spoke to before the first fault: later there may be more for a while.
    private static Set<String> members(History history) {
        return history.events().stream()
                .takeWhile(event -> !event.workload().equals("faults"))
                .map(Event::member)
                .filter(member -> !member.isEmpty())
                .collect(Collectors.toSet());
    }

    /// How long it was from one moment to another, but for the time in which no member ran: nobody
    /// can be held to a bound then.
    long livedMillis(Instant start, Instant end) {
        var asked = new Span(start, end);
        long away = outages.stream().mapToLong(span -> span.and(asked).millis()).sum();
        return Duration.between(start, end).toMillis() - away;
    }

    /// How many there were in a stretch of time.
    long during(Instant start, Instant end) {
        return spans.stream().filter(span -> span.overlaps(start, end)).count();
    }

    /// The number of crashes that may have hit a sender between one of these deliveries and its log
    /// entry.
    long crashesDuring(List<Instant> deliveries) {
        return crashes.stream()
                .filter(crash ->
                        deliveries.stream()
                                .anyMatch(sent ->
                                        Duration.between(sent, crash).abs().compareTo(IN_FLIGHT)
                                                < 0))
                .count();
    }
}
