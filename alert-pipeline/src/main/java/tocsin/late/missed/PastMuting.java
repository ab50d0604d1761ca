package tocsin.late.missed;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.dispatch.Dispatcher;
import tocsin.duration.Instants;
import tocsin.inhibit.CycleChoices;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.MatcherIndex;
import tocsin.late.hold.Lifetime;
import tocsin.late.hold.Period;
import tocsin.late.missed.BacklogEntry.Skip;
import tocsin.notify.Muting.Cause;
import tocsin.notify.Muting.MuteStage;
import tocsin.routing.Route;
import tocsin.silence.Silences;

/// Decides whether a route would have notified an incident at the time. It would have, unless
/// inhibitions, silences and time intervals together cover the time from its first flush to its
/// end. An instance caches what it reads, so use it within one task.
public final class PastMuting {
  private static final int MAX_REASONS = 3;
  private static final String AT_THE_TIME = "at the time, it was ";

  private final List<InhibitRule> rules;
  private final MatcherIndex<InhibitRule> byTarget;
  private final MatcherIndex<InhibitRule> bySource;
  private final List<MuteStage> timeIntervals;
  private final Silences silences;
  private final CycleChoices choices;
  private final Dispatcher dispatcher;
  private final Consumer<Consumer<Lifetime>> alerts;
  private final Map<InhibitRule, Map<List<String>, List<Lifetime>>> sources = new HashMap<>();

  /// A stretch of time in which one thing mutes an alert. The end is exclusive.
  private record Muted(Instant start, Instant end, Skip reason) {}

  /// @param alerts visits every known occurrence of every alert
  public PastMuting(
      List<InhibitRule> rules,
      List<MuteStage> timeIntervals,
      Silences silences,
      CycleChoices choices,
      Dispatcher dispatcher,
      Consumer<Consumer<Lifetime>> alerts) {
    this.rules = rules;
    this.byTarget = MatcherIndex.of(rules, InhibitRule::target);
    this.bySource = MatcherIndex.of(rules, InhibitRule::source);
    this.timeIntervals = timeIntervals;
    this.silences = silences;
    this.choices = choices;
    this.dispatcher = dispatcher;
    this.alerts = alerts;
  }

  /// By route ID, why routes would not have notified an incident.
  public Map<String, Skip> skips(Alert incident, List<Route> routes) {
    var skips = new HashMap<String, Skip>();
    for (Route route : routes) {
      skip(incident, route).ifPresent(skip -> skips.put(route.id(), skip));
    }
    return skips;
  }

  /// Selects the incidents that one of these occurrences inhibits at some time.
  public Predicate<Alert> inhibitedBy(List<Lifetime> some) {
    var view = new PastMuting(rules, timeIntervals, silences, choices, dispatcher, some::forEach);
    return incident -> !some.isEmpty() && view.sourcesDuring(incident).findAny().isPresent();
  }

  /// Whether a route muted an incident in its last moment, and so its resolution. An extra page has
  /// lasted until it was withdrawn. A source that fired at its start should have prevented it, and
  /// so must not keep it open.
  public boolean mutesEnd(Alert ended, Route route) {
    boolean extra = Period.of(ended).isWithdrawn();
    Alert incident =
        extra ? ended.endingAt(Instants.later(ended.endsAt(), ended.updatedAt())) : ended;
    Stream<Muted> inhibitions =
        inhibitions(incident).filter(each -> !extra || each.start().isAfter(ended.startsAt()));
    List<Muted> stretches = Stream.concat(inhibitions, silences(incident)).toList();
    return mutedAt(incident.endsAt().minusMillis(1), stretches, incident, route).isPresent();
  }

  /// Whether an alert is an extra page, and a source fired as it began.
  public boolean shouldHaveInhibited(Alert ended) {
    return Period.of(ended).isWithdrawn() && inhibitions(ended).findAny().isPresent();
  }

  /// Whether a silence or an inhibitor has matched an alert at any time between two instants.
  public boolean wasMuted(Alert alert, Instant from, Instant to) {
    return from.isBefore(to)
        && !stretches(new Alert(alert.labels(), Labels.EMPTY, from, to, to, "", false)).isEmpty();
  }

  private List<Muted> stretches(Alert incident) {
    return Stream.concat(inhibitions(incident), silences(incident)).toList();
  }

  private Optional<Skip> skip(Alert incident, Route route) {
    Instant at = firstFlush(incident, route);
    if (incident.isResolved(at)) {
      return Optional.of(Skip.TOO_SHORT);
    }
    List<Muted> stretches = stretches(incident);
    var reasons = new LinkedHashSet<Skip>();
    while (!incident.isResolved(at)) {
      Optional<Muted> muted = mutedAt(at, stretches, incident, route);
      if (muted.isEmpty()) {
        return Optional.empty();
      }
      reasons.add(muted.get().reason());
      at = muted.get().end();
    }
    String text =
        reasons.stream()
            .limit(MAX_REASONS)
            .map(Skip::text)
            .collect(Collectors.joining(", then ", AT_THE_TIME, ""));
    Skip first = reasons.getFirst();
    return Optional.of(new Skip(first.reason(), first.mute(), first.by(), text));
  }

  /// An incident that is shorter than `group_wait` can still meet the flush of an older group.
  private Instant firstFlush(Alert incident, Route route) {
    Instant start = incident.startsAt();
    Instant ofNewGroup = start.plus(route.groupWait());
    if (!incident.isResolved(ofNewGroup)) {
      return ofNewGroup;
    }
    return dispatcher
        .groupOf(route, incident)
        .filter(group -> group.alerts().stream().anyMatch(each -> firesAt(each, start)))
        .map(group -> group.state().nextFlush())
        .map(next -> {
          Duration interval = route.groupInterval();
          long flushesSince = Duration.between(start, next).dividedBy(interval);
          return next.minus(interval.multipliedBy(flushesSince));
        })
        .orElse(ofNewGroup);
  }

  private static boolean firesAt(Alert alert, Instant at) {
    return alert.startsAt().isBefore(at) && !alert.isResolved(at);
  }

  private Optional<Muted> mutedAt(Instant at, List<Muted> stretches, Alert alert, Route route) {
    return stretches.stream()
        .filter(each -> !each.start().isAfter(at) && each.end().isAfter(at))
        .max(Comparator.comparing(Muted::end))
        .or(() -> mutedMinute(at, alert, route));
  }

  /// Time intervals begin and end at whole minutes.
  private Optional<Muted> mutedMinute(Instant at, Alert alert, Route route) {
    for (MuteStage stage : timeIntervals) {
      List<String> by = stage.mutedBy(alert, route, at, at);
      if (!by.isEmpty()) {
        Instant end = at.truncatedTo(ChronoUnit.MINUTES).plus(Duration.ofMinutes(1));
        return Optional.of(new Muted(at, end, reason(stage.cause(), by, by)));
      }
    }
    return Optional.empty();
  }

  private Stream<Muted> silences(Alert incident) {
    return silences.during(incident.labels(), incident.startsAt(), incident.endsAt()).stream()
        .map(silence -> {
          List<String> id = List.of(silence.id());
          return new Muted(silence.startsAt(), silence.endsAt(), reason(Cause.SILENCE, id, id));
        });
  }

  private Stream<Muted> inhibitions(Alert incident) {
    Labels labels = incident.labels();
    boolean canBeInCycle =
        bySource.candidates(labels).stream()
            .anyMatch(rule -> rule.isSource(labels) && !rule.hides());
    List<Period> chosen =
        canBeInCycle
            ? new PastCycles(incident, this::rulesFor, this::sources, choices, silences).chosen()
            : List.of();
    return sourcesDuring(incident)
        .flatMap(source -> without(source, chosen).stream())
        .filter(source -> overlaps(source.start(), source.end(), incident))
        .map(PastMuting::inhibition);
  }

  /// The parts of an occurrence outside these periods, which are sorted.
  private static List<Lifetime> without(Lifetime source, List<Period> periods) {
    if (periods.isEmpty()) {
      return List.of(source);
    }
    var parts = new ArrayList<Lifetime>();
    Instant from = source.start();
    for (Period each : periods) {
      parts.add(new Lifetime(source.labels(), from, Instants.earlier(each.start(), source.end())));
      from = Instants.later(from, each.end());
    }
    parts.add(new Lifetime(source.labels(), from, source.end()));
    parts.removeIf(part -> !part.start().isBefore(part.end()));
    return parts;
  }

  private Stream<Lifetime> sourcesDuring(Alert incident) {
    return rulesFor(incident.labels())
        .flatMap(rule -> sources(rule, incident.labels()))
        .filter(source -> overlaps(source.start(), source.end(), incident));
  }

  private Stream<InhibitRule> rulesFor(Labels target) {
    return byTarget.candidates(target).stream().filter(rule -> rule.isTarget(target));
  }

  private Stream<Lifetime> sources(InhibitRule rule, Labels target) {
    boolean bothSided = rule.isSource(target);
    return sources
        .computeIfAbsent(rule, this::index)
        .getOrDefault(rule.common(target), List.of())
        .stream()
        .filter(source -> rule.reaches(source.labels(), target))
        .filter(source -> !(bothSided && rule.isTarget(source.labels())));
  }

  private Map<List<String>, List<Lifetime>> index(InhibitRule rule) {
    var index = new HashMap<List<String>, List<Lifetime>>();
    alerts.accept(alert -> {
      if (rule.isSource(alert.labels())) {
        index.computeIfAbsent(rule.common(alert.labels()), _ -> new ArrayList<>()).add(alert);
      }
    });
    return index;
  }

  private static Muted inhibition(Lifetime source) {
    String id = source.labels().fingerprint().toString();
    String name = source.labels().find(Labels.ALERT_NAME).orElse(id);
    return new Muted(
        source.start(), source.end(), reason(Cause.INHIBITION, List.of(id), List.of(name)));
  }

  private static boolean overlaps(Instant start, Instant end, Alert incident) {
    return start.isBefore(incident.endsAt()) && end.isAfter(incident.startsAt());
  }

  private static Skip reason(Cause cause, List<String> by, List<String> names) {
    return Skip.muted(cause, by, cause.words(names));
  }
}
