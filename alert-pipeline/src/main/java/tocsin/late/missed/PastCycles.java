package tocsin.late.missed;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.inhibit.Cycle;
import tocsin.inhibit.CycleChoices;
import tocsin.inhibit.CycleChoices.Prospect;
import tocsin.inhibit.CycleSearch;
import tocsin.inhibit.CycleSearch.Sources;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.late.hold.Lifetime;
import tocsin.late.hold.Period;
import tocsin.silence.Silences;

/// Finds the times at which a past incident was the chosen alert of a [Cycle].
///
/// @param rules gives those that have an alert as a target
/// @param sources gives the occurrences that inhibit an alert under a rule
record PastCycles(
    Alert incident,
    Function<Labels, Stream<InhibitRule>> rules,
    BiFunction<InhibitRule, Labels, Stream<Lifetime>> sources,
    CycleChoices choices,
    Silences silences) {
  /// An incident is not chosen if this many of its own inhibitors rank before it.
  private static final int MAX_RIVALS = 64;

  /// The alerts that all searches for one incident may visit. The last result then stands for the
  /// rest of its time.
  private static final int MAX_VISITS = 20_000;

  /// A cycle of this age has had its first flush, with the default `group_wait`.
  private static final Duration FIRST_FLUSH = Duration.ofSeconds(30);

  /// Oldest first.
  List<Period> chosen() {
    if (hasManyRivals() && !choices.wasChosen(incident)) {
      return List.of();
    }
    List<Alert> ancestors = ancestors();
    if (!ancestors.contains(incident)) {
      return List.of();
    }
    var changes = new TreeSet<Instant>();
    ancestors.forEach(each -> Collections.addAll(changes, each.startsAt(), each.endsAt()));
    List<Instant> starts =
        changes.subSet(incident.startsAt(), incident.endsAt()).stream()
            .limit(2 + MAX_VISITS / ancestors.size())
            .toList();
    var periods = new ArrayList<Period>();
    for (int i = 0; i < starts.size(); i++) {
      if (isChosenAt(starts.get(i))) {
        Instant end = i + 1 < starts.size() ? starts.get(i + 1) : incident.endsAt();
        periods.add(new Period(starts.get(i), end));
      }
    }
    return periods;
  }

  private boolean hasManyRivals() {
    return edges(incident.labels())
        .flatMap(rule -> occurrences(rule, incident.labels()))
        .filter(each -> overlaps(each) && Cycle.ORDER.compare(each, incident) < 0)
        .skip(MAX_RIVALS)
        .findAny()
        .isPresent();
  }

  /// The incident's inhibitors, theirs, and so on, that fired at some time during it.
  private List<Alert> ancestors() {
    var found = new HashSet<Alert>();
    var followed = new HashSet<Object>();
    var targets = new ArrayDeque<>(List.of(incident.labels()));
    while (!targets.isEmpty()) {
      Labels target = targets.remove();
      for (InhibitRule rule : edges(target).toList()) {
        if (followed.add(id(rule, target))) {
          occurrences(rule, target)
              .filter(each -> overlaps(each) && found.add(each))
              .forEach(each -> targets.add(each.labels()));
        }
      }
    }
    return List.copyOf(found);
  }

  private boolean isChosenAt(Instant at) {
    List<Alert> candidates = candidates(incident.labels(), at);
    if (!candidates.contains(incident) || !choose(candidates, at).equals(incident)) {
      return false;
    }
    return choices.wasChosen(incident) || !hasEarlierChoice(candidates);
  }

  /// Whether the incident joined a cycle whose chosen alert still fires. No flush has recorded that
  /// choice, if the whole cycle was in a backlog.
  private boolean hasEarlierChoice(List<Alert> candidates) {
    Instant before = incident.startsAt().minus(FIRST_FLUSH);
    Optional<Alert> older =
        candidates.stream().filter(each -> firesAt(each, before)).min(Cycle.ORDER);
    List<Alert> then = older.map(each -> candidates(each.labels(), before)).orElse(List.of());
    if (then.isEmpty()) {
      return false;
    }
    Alert earlier = choose(then, before);
    return candidates.contains(earlier) && !Cycle.supersedes(incident, earlier);
  }

  private List<Alert> candidates(Labels start, Instant at) {
    return new CycleSearch(target -> inhibitorsAt(target, at), _ -> false).from(start);
  }

  private Alert choose(List<Alert> candidates, Instant at) {
    return choices.choose(
        candidates,
        each ->
            silences.during(each.labels(), at, at.plusMillis(1)).isEmpty()
                ? Prospect.DELIVERABLE
                : Prospect.UNDELIVERABLE);
  }

  private List<Sources> inhibitorsAt(Labels target, Instant at) {
    var all = new ArrayList<Sources>();
    for (InhibitRule rule : edges(target).toList()) {
      Iterable<Alert> firing =
          () -> occurrences(rule, target).filter(each -> firesAt(each, at)).iterator();
      all.add(new Sources(id(rule, target), firing));
    }
    return all;
  }

  /// A marker has none, so that a search ends at it.
  private Stream<InhibitRule> edges(Labels target) {
    boolean isMarker = rules.apply(target).anyMatch(InhibitRule::hides) || choices.isMarker(target);
    return isMarker ? Stream.empty() : rules.apply(target);
  }

  private static Object id(InhibitRule rule, Labels target) {
    return List.of(rule, rule.kindOf(target));
  }

  /// The incident stands for its own alert, whose record may have other times or none.
  private Stream<Alert> occurrences(InhibitRule rule, Labels target) {
    return Stream.concat(
        Stream.of(incident).filter(own -> rule.inhibits(own.labels(), target)),
        sources
            .apply(rule, target)
            .filter(each -> !each.labels().equals(incident.labels()))
            .filter(each -> each.start().isBefore(each.end()))
            .map(PastCycles::asAlert));
  }

  private static Alert asAlert(Lifetime time) {
    return new Alert(time.labels(), Labels.EMPTY, time.start(), time.end(), time.end(), "", false);
  }

  private boolean overlaps(Alert other) {
    return other.startsAt().isBefore(incident.endsAt()) && !other.isResolved(incident.startsAt());
  }

  private static boolean firesAt(Alert alert, Instant at) {
    return !alert.startsAt().isAfter(at) && !alert.isResolved(at);
  }
}
