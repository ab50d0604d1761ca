package tocsin.late.hidden;

import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.late.hidden.Occurrences.Occurrence;
import tocsin.late.hidden.Occurrences.Rewound;
import tocsin.late.hold.Period;
import tocsin.memory.Admission;
import tocsin.memory.Footprint;
import tocsin.memory.MemoryPool;
import tocsin.replica.ReplicatedMap;

/// Records which routes did not get an incident before it ended. The notification log cannot say so
/// later, when a rewind shows that they should have. An alert has no entry if all routes always get
/// it, it never expires or ends late, and it inhibits nothing. Confined to the pipeline's loop.
public final class UnnotifiedIncidents {
  private static final String OWNER = "unnotified incidents";
  private static final long ENTRY_BYTES = 350;
  private static final long PERIOD_BYTES = 100;

  private final ReplicatedMap<Fingerprint, Occurrences> map;
  private final InstantSource clock;
  private final MemoryPool memory;

  public UnnotifiedIncidents(
      ReplicatedMap<Fingerprint, Occurrences> map, InstantSource clock, MemoryPool memory) {
    this.map = map;
    this.clock = clock;
    this.memory = memory;
    map.forEach((_, entry) -> memory.add(OWNER, size(Optional.of(entry))));
    map.watch((_, before, after) -> memory.add(OWNER, size(after) - size(before)));
  }

  private static long size(Optional<Occurrences> entry) {
    return entry
        .map(each ->
            ENTRY_BYTES
                + PERIOD_BYTES * (each.sent().size() + each.rewound().incidents().size())
                + each.sent().stream()
                    .flatMap(sent -> sent.unnotified().stream())
                    .mapToLong(Footprint::of)
                    .sum())
        .orElse(0L);
  }

  public Occurrences of(Fingerprint alert) {
    return map.size() == 0 ? Occurrences.NONE : map.get(alert).orElse(Occurrences.NONE);
  }

  /// Records an incident up to its end.
  ///
  /// @param unnotified the IDs of the routes that do not get it
  public void add(Alert incident, Set<String> unnotified) {
    if (!unnotified.isEmpty() || !of(incident.fingerprint()).sent().isEmpty()) {
      keep(incident, unnotified);
    }
  }

  /// Likewise, even if every route gets it. The past yields memory to current alerts.
  public void keep(Alert incident, Set<String> unnotified) {
    Occurrences known = of(incident.fingerprint());
    var added = new Occurrence(Period.of(incident), unnotified);
    if (known.sent().isEmpty()
        ? memory.fits(OWNER, ENTRY_BYTES, Admission.LARGE_RULE)
        : !known.sent().contains(added)) {
      write(incident.fingerprint(), List.of(added), known.rewound());
    }
  }

  /// Corrects the record of an incident that a route has got after its end.
  void notified(Alert incident, String route) {
    var lacking = new HashSet<>(of(incident.fingerprint()).routesWithout(Period.of(incident)));
    if (lacking.remove(route)) {
      keep(incident, lacking);
    }
  }

  /// Calls the listener on every member when an alert's record changes.
  public void watch(Consumer<Fingerprint> listener) {
    map.watch((alert, _, _) -> listener.accept(alert));
  }

  /// Applies the incidents of one alert that a rewind has found.
  ///
  /// @param incidents oldest first, and at least one
  /// @return the start of the first unnotified one that was longer than the pipeline has seen
  Optional<Instant> correct(List<Alert> incidents) {
    Fingerprint alert = incidents.getLast().fingerprint();
    Occurrences known = of(alert);
    if (known.sent().isEmpty()) {
      return Optional.empty();
    }
    // Two rewinds can reach the same evaluation.
    Instant through =
        Instants.later(incidents.getLast().updatedAt(), known.rewound().through().plusMillis(1));
    List<Period> times =
        incidents.stream()
            .map(each -> new Period(each.startsAt(), Instants.earlier(each.endsAt(), through)))
            .toList();
    return write(alert, List.of(), new Rewound(through, times)).unnotified().stream()
        .map(Occurrence::time)
        .filter(time -> !known.covers(time))
        .map(Period::start)
        .findFirst();
  }

  private Occurrences write(Fingerprint alert, List<Occurrence> added, Rewound rewound) {
    Occurrences merged = of(alert).merge(new Occurrences(added, rewound, clock.instant()));
    var _ = map.put(alert, merged);
    return merged;
  }
}
