package tocsin.inhibit;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alerts.Tracked;
import tocsin.labels.Fingerprint;
import tocsin.labels.FingerprintMap;
import tocsin.labels.Labels;
import tocsin.labels.MatcherIndex;
import tocsin.problem.AlarmMutes;

/// Applies inhibition rules. It keeps every firing source for each rule and each combination of
/// `equal` values, so that one source resolving does not hide another. One alert of each [Cycle] is
/// not inhibited.
public final class Inhibitor {
  private static final Roles NONE = new Roles(List.of(), List.of());

  /// With at least this many sources, the result of a search is reused for other targets at the
  /// same instant. A search can be long, because every source may have expired, be exempt or belong
  /// to another team.
  private static final int MANY_SOURCES = 64;

  /// How long the result of a search for a cycle is reused, if it took [#MANY_SOURCES] steps.
  /// Higher delays the effect of a change on a large cycle; lower costs CPU in a storm.
  private static final Duration SEARCH_REUSE = Duration.ofSeconds(1);

  private final List<RuleSources> rules;
  private final MatcherIndex<RuleSources> bySource;
  private final MatcherIndex<RuleSources> byTarget;
  private final Predicate<Alert> exempt;
  private final Predicate<Labels> isMarker;
  private final Function<List<Alert>, Alert> choice;
  private final FingerprintMap<Roles> roles = new FingerprintMap<>();
  private final Map<Roles, Roles> equalRoles = new HashMap<>();

  /// The nodes of recent long searches, each with its cycle.
  private final Map<Object, Optional<Cycle>> searched = new HashMap<>();

  private Instant searchedAt = Instant.EPOCH;
  private int searchSteps;

  /// The rules for which an alert is a source or a target, in file order.
  private record Roles(List<RuleSources> source, List<RuleSources> target) {}

  /// A rule with its firing sources, by their values of the rule's `equal` labels. As in
  /// Alertmanager, two alerts that both match both sides never inhibit each other, so such sources
  /// are kept apart.
  private static final class RuleSources {
    private final InhibitRule rule;
    private final boolean hides;
    private final Map<List<String>, Map<Fingerprint, Tracked>> sourcesOnly = new HashMap<>();
    private final Map<List<String>, Map<Fingerprint, Tracked>> alsoTargets = new HashMap<>();

    private final Map<Search, Optional<Fingerprint>> cachedSearches = new HashMap<>();
    private Instant cachedAt = Instant.EPOCH;

    private record Search(boolean alsoTargets, List<String> equalValues, String team) {}

    private RuleSources(InhibitRule rule) {
      this.rule = rule;
      this.hides = rule.hides();
    }

    private void observe(Tracked tracked, boolean resolved) {
      cachedSearches.clear();
      Alert alert = tracked.alert();
      var sources = rule.isTarget(alert.labels()) ? alsoTargets : sourcesOnly;
      List<String> equalValues = rule.common(alert.labels());
      if (!resolved) {
        sources
            .computeIfAbsent(equalValues, _ -> new LinkedHashMap<>())
            .put(alert.fingerprint(), tracked);
        return;
      }
      Map<Fingerprint, Tracked> bucket = sources.get(equalValues);
      if (bucket != null) {
        bucket.remove(alert.fingerprint());
        if (bucket.isEmpty()) {
          sources.remove(equalValues);
        }
      }
    }

    /// Returns a firing source that inhibits the target under this rule.
    private Optional<Fingerprint> source(Labels target, Instant now, Predicate<Alert> exempt) {
      if (sourcesOnly.isEmpty() && alsoTargets.isEmpty()) {
        return Optional.empty();
      }
      Optional<Fingerprint> found = search(false, target, now, exempt);
      if (found.isPresent() || alsoTargets.isEmpty() || rule.isSource(target)) {
        return found;
      }
      return search(true, target, now, exempt);
    }

    private Optional<Fingerprint> search(
        boolean amongTargets, Labels target, Instant now, Predicate<Alert> exempt) {
      List<String> equalValues = rule.common(target);
      Map<Fingerprint, Tracked> sources =
          (amongTargets ? alsoTargets : sourcesOnly).get(equalValues);
      if (sources == null || sources.size() < MANY_SOURCES || AlarmMutes.hasExceptions(target)) {
        return firing(sources, target, now, exempt);
      }
      if (!now.equals(cachedAt)) {
        cachedSearches.clear();
        cachedAt = now;
      }
      String team = rule.ownTeamOnly().map(teams -> target.get(teams.name())).orElse("");
      return cachedSearches.computeIfAbsent(
          new Search(amongTargets, equalValues, team), _ -> firing(sources, target, now, exempt));
    }

    private Optional<Fingerprint> firing(
        @Nullable Map<Fingerprint, Tracked> sources,
        Labels target,
        Instant now,
        Predicate<Alert> exempt) {
      if (sources != null) {
        for (Tracked source : sources.values()) {
          if (inhibits(source.alert(), target, now, exempt)) {
            return Optional.of(source.alert().fingerprint());
          }
        }
      }
      return Optional.empty();
    }

    private boolean inhibits(Alert source, Labels target, Instant now, Predicate<Alert> exempt) {
      return !source.isResolved(now)
          && rule.reaches(source.labels(), target)
          && !exempt.test(source);
    }

    /// The sources with the target's `equal` values, whether or not they inhibit it.
    private Stream<Tracked> candidates(Labels target) {
      List<String> equalValues = rule.common(target);
      Stream<Tracked> plain = sourcesOnly.getOrDefault(equalValues, Map.of()).values().stream();
      return rule.isSource(target)
          ? plain
          : Stream.concat(plain, alsoTargets.getOrDefault(equalValues, Map.of()).values().stream());
    }
  }

  /// Creates an inhibitor without alerts. Rules are in file order.
  public Inhibitor(List<InhibitRule> rules) {
    this(
        rules,
        _ -> false,
        Cycle::hasMarkerSeverity,
        candidates -> Collections.min(candidates, Cycle.ORDER));
  }

  /// Creates an inhibitor whose sources inhibit nothing while they are `exempt`.
  ///
  /// @param isMarker tests for the alerts that no [Cycle] includes
  /// @param choice picks the alert of a cycle that is sent
  public Inhibitor(
      List<InhibitRule> rules,
      Predicate<Alert> exempt,
      Predicate<Labels> isMarker,
      Function<List<Alert>, Alert> choice) {
    this.isMarker = isMarker;
    this.exempt = exempt;
    this.choice = choice;
    var withSources = new ArrayList<RuleSources>(rules.size());
    rules.forEach(rule -> withSources.add(new RuleSources(rule)));
    this.rules = List.copyOf(withSources);
    this.bySource = MatcherIndex.of(withSources, each -> each.rule.source());
    this.byTarget = MatcherIndex.of(withSources, each -> each.rule.target());
  }

  /// Whether an alert is on the source side of any rule.
  public boolean isSource(Labels alert) {
    return bySource.candidates(alert).stream().anyMatch(each -> each.rule.isSource(alert));
  }

  /// Records a new, changed or resolved alert. Refreshes need not be reported.
  public void observe(Tracked alert, Instant now) {
    boolean resolved = alert.alert().isResolved(now);
    for (RuleSources rule : roles(alert.alert().labels()).source()) {
      rule.observe(alert, resolved);
    }
    if (resolved && !searched.isEmpty() && wasChosen(alert.alert())) {
      searched.clear();
    }
  }

  private boolean wasChosen(Alert alert) {
    return searched
        .getOrDefault(alert.fingerprint(), Optional.empty())
        .filter(cycle -> cycle.exempts(alert.labels()))
        .isPresent();
  }

  /// Removes an alert that has left the store.
  public void forget(Tracked alert) {
    for (RuleSources rule : roles(alert.alert().labels()).source()) {
      rule.observe(alert, true);
    }
    roles.remove(alert.bits());
  }

  /// The alert that inhibits a target, from the first rule that has a firing source. Within a
  /// cycle, the chosen alert is named if it is among the target's sources.
  public Optional<Fingerprint> muting(Labels target, Instant now) {
    Optional<Fingerprint> source = firstSource(target, now);
    Optional<Cycle> cycle = source.isPresent() ? cycleOfInhibited(target, now) : Optional.empty();
    if (cycle.isEmpty()) {
      return source;
    }
    if (cycle.get().exempts(target)) {
      return Optional.empty();
    }
    Alert chosen = cycle.get().chosen();
    boolean isDirect =
        roles(target).target().stream()
            .anyMatch(each -> each.rule.inhibits(chosen.labels(), target));
    return isDirect ? Optional.of(chosen.fingerprint()) : source;
  }

  /// The cycle that a firing alert is part of.
  public Optional<Cycle> cycle(Labels alert, Instant now) {
    return canBeInCycle(alert) && firstSource(alert, now).isPresent()
        ? cycleOfInhibited(alert, now)
        : Optional.empty();
  }

  private boolean canBeInCycle(Labels alert) {
    for (RuleSources rule : roles(alert).source()) {
      if (!rule.hides) {
        return true;
      }
    }
    return false;
  }

  private Optional<Cycle> cycleOfInhibited(Labels alert, Instant now) {
    if (!canBeInCycle(alert)) {
      return Optional.empty();
    }
    if (now.isBefore(searchedAt) || !now.isBefore(searchedAt.plus(SEARCH_REUSE))) {
      searched.clear();
      searchedAt = now;
    }
    Optional<Cycle> known = searched.get(alert.fingerprint());
    if (known != null) {
      return known;
    }
    searchSteps = 0;
    var search = new CycleSearch(target -> inhibitors(target, now), searched::containsKey);
    List<Alert> members = search.from(alert);
    boolean isMember = members.stream().anyMatch(each -> each.labels().equals(alert));
    if (searchSteps < MANY_SOURCES) {
      return isMember ? withChoice(members) : Optional.empty();
    }
    Optional<Cycle> cycle = withChoice(members);
    search.visited().forEach(node -> searched.put(node, Optional.empty()));
    members.forEach(each -> searched.put(each.fingerprint(), cycle));
    return isMember ? cycle : Optional.empty();
  }

  private Optional<Cycle> withChoice(List<Alert> members) {
    return members.isEmpty()
        ? Optional.empty()
        : Optional.of(new Cycle(members, choice.apply(members)));
  }

  /// A marker has none, so that a search ends at it.
  private List<CycleSearch.Sources> inhibitors(Labels target, Instant now) {
    List<RuleSources> targeting = roles(target).target();
    if (targeting.stream().anyMatch(rule -> rule.hides) || isMarker.test(target)) {
      return List.of();
    }
    var all = new ArrayList<CycleSearch.Sources>();
    for (RuleSources rule : targeting) {
      Iterable<Alert> firing = () -> sources(rule, target, now).iterator();
      all.add(new CycleSearch.Sources(List.of(rule, rule.rule.kindOf(target)), firing));
    }
    return all;
  }

  private Stream<Alert> sources(RuleSources rule, Labels target, Instant now) {
    return rule.candidates(target)
        .map(Tracked::alert)
        .filter(source -> {
          searchSteps++;
          return rule.inhibits(source, target, now, exempt);
        });
  }

  private Optional<Fingerprint> firstSource(Labels target, Instant now) {
    for (RuleSources rule : roles(target).target()) {
      Optional<Fingerprint> source = rule.source(target, now, exempt);
      if (source.isPresent()) {
        return source;
      }
    }
    return Optional.empty();
  }

  /// Returns the rules for which an alert is a source or a target. The result is cached, because
  /// labels and rules are immutable, and alerts with equal results share one instance.
  private Roles roles(Labels labels) {
    if (rules.isEmpty()) {
      return NONE;
    }
    Roles known = roles.get(labels.fingerprintBits());
    if (known != null) {
      return known;
    }
    var found =
        new Roles(
            bySource.candidates(labels).stream()
                .filter(rule -> rule.rule.isSource(labels))
                .toList(),
            byTarget.candidates(labels).stream()
                .filter(rule -> rule.rule.isTarget(labels))
                .toList());
    Roles shared = equalRoles.computeIfAbsent(found, same -> same);
    roles.put(labels.fingerprintBits(), shared);
    return shared;
  }
}
