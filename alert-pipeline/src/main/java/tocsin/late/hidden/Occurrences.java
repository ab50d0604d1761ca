package tocsin.late.hidden;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import tocsin.duration.Instants;
import tocsin.late.hold.Period;

/// The ended occurrences of one alert, from the first that [UnnotifiedIncidents] records. They are
/// only added, so the versions of two members merge without loss.
///
/// @param sent as the pipeline got them, oldest first
/// @param rewound when the alert really fired
public record Occurrences(List<Occurrence> sent, Rewound rewound, Instant writtenAt) {
  private static final int MAX_SENT = 20;

  private static final Comparator<Occurrence> OLDEST_FIRST =
      Comparator.comparing((Occurrence each) -> each.time().start())
          .thenComparing(each -> each.time().end())
          .thenComparing(each -> new TreeSet<>(each.unnotified()).toString());

  static final Occurrences NONE =
      new Occurrences(List.of(), new Rewound(Instant.EPOCH, List.of()), Instant.EPOCH);

  /// Sorts the occurrences, and keeps the newest.
  public Occurrences {
    List<Occurrence> all = sent.stream().distinct().sorted(OLDEST_FIRST).toList();
    sent = List.copyOf(all.subList(Math.max(0, all.size() - MAX_SENT), all.size()));
  }

  /// One occurrence.
  ///
  /// @param unnotified the IDs of the routes that did not get it
  public record Occurrence(Period time, Set<String> unnotified) {
    /// Copies the set.
    public Occurrence {
      unnotified = Set.copyOf(unnotified);
    }
  }

  /// The incidents that a rewind has found up to a time.
  public record Rewound(Instant through, List<Period> incidents) {
    /// Copies the list.
    public Rewound {
      incidents = List.copyOf(incidents);
    }
  }

  public Occurrences with(Occurrence added) {
    return merge(new Occurrences(List.of(added), rewound, writtenAt));
  }

  Occurrences merge(Occurrences other) {
    Comparator<Rewound> newest =
        Comparator.comparing(Rewound::through).thenComparing(Rewound::toString);
    return new Occurrences(
        Stream.concat(sent.stream(), other.sent.stream()).toList(),
        newest.compare(rewound, other.rewound) >= 0 ? rewound : other.rewound,
        Instants.later(writtenAt, other.writtenAt));
  }

  /// The real incidents that some route has not got, oldest first. One that overlaps a notified
  /// occurrence counts as notified.
  public List<Occurrence> unnotified() {
    return sent.stream()
        .flatMap(each -> incidentsOf(each.time()))
        .distinct()
        .map(incident -> new Occurrence(incident, routesWithout(incident)))
        .filter(incident -> !incident.unnotified().isEmpty())
        .toList();
  }

  /// The part of an occurrence that the rewind has not reached stands as it was sent.
  private Stream<Period> incidentsOf(Period time) {
    Instant through = rewound.through();
    var found = new ArrayList<>(rewound.incidents().stream().filter(time::overlaps).toList());
    if (found.isEmpty()) {
      return Stream.of(time);
    }
    if (time.end().isAfter(through)) {
      boolean goesOn = found.getLast().end().equals(through);
      found.add(new Period(goesOn ? found.removeLast().start() : through, time.end()));
    }
    return found.stream();
  }

  Set<String> routesWithout(Period incident) {
    return sent.stream()
        .filter(each -> each.time().overlaps(incident))
        .map(Occurrence::unnotified)
        .reduce((some, others) -> {
          var both = new HashSet<>(some);
          both.retainAll(others);
          return both;
        })
        .orElse(Set.of());
  }

  /// Whether the pipeline has seen all of an incident.
  public boolean covers(Period incident) {
    return sent.stream().anyMatch(each -> each.time().contains(incident));
  }
}
