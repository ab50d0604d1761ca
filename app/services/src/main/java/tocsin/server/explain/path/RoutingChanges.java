package tocsin.server.explain.path;

import static java.util.stream.Collectors.joining;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.config.RoutingFragment;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.EventQuery;
import tocsin.history.EventStore;
import tocsin.history.StoredEvent;
import tocsin.history.detail.Detail;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.labels.Scope;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.PipelineConfig;
import tocsin.reason.Reason;

/// Records in the history what each reload or upload changes in the routing, and finds the changes
/// that concern an alert.
///
/// Like a removed rule, a change is a `refused` event, which every release can read. It has the
/// label of its team, so that team sees it and no other.
public final class RoutingChanges {
  private static final String TYPE = "config_type";
  private static final String NAME = "config_name";
  private static final Labels MARK = Labels.of("config_part", "routing");
  private static final int MAX_RECORDED = 100;
  private static final int MAX_READ = 1_000;
  private static final int MAX_MATCHER_CHARS = 4_000;

  /// How long before an alert's start a change may still surprise.
  private static final Duration RECENT = Duration.ofDays(1);

  private final Consumer<Event> history;
  private final InstantSource clock;
  private Map<RoutingItem, Map<String, String>> loaded = Map.of();

  public RoutingChanges(Consumer<Event> history, InstantSource clock) {
    this.history = history;
    this.clock = clock;
  }

  /// Notes the routing in force, and records how it differs from the last. Calls must not overlap.
  public void loaded(
      PipelineConfig pipeline, ReceiverGraph reach, List<RoutingFragment> fragments) {
    var current =
        RoutingItem.of(
            new RunningConfig(pipeline, reach, List.of(), List.of(), fragments, Optional.empty()));
    // An owner's first configuration may be new only to this member.
    Set<Optional<Scope>> owners =
        loaded.keySet().stream().map(RoutingItem::team).collect(Collectors.toSet());
    Instant now = clock.instant();
    Stream.concat(loaded.keySet().stream(), current.keySet().stream())
        .distinct()
        .filter(item -> owners.contains(item.team()))
        .flatMap(item ->
            change(loaded.get(item), current.get(item))
                .flatMap(text -> event(item, text, now))
                .stream())
        .limit(MAX_RECORDED)
        .forEach(history);
    loaded = current;
  }

  private static Optional<String> change(
      @Nullable Map<String, String> before, @Nullable Map<String, String> after) {
    if (before == null || after == null) {
      return Optional.of(before == null ? "was added" : "was removed");
    }
    return Settings.difference(before, after).map(text -> "was edited: " + text);
  }

  private static Optional<Event> event(RoutingItem item, String change, Instant at) {
    String matchers =
        item.matchers().stream().map(Matcher::toString).collect(joining(",", "{", "}"));
    Labels labels = MARK.with(TYPE, item.type().name()).with(NAME, ShortForms.cut(item.name()));
    return matchers.length() <= MAX_MATCHER_CHARS
        ? Optional.of(
            new Event(
                at,
                Event.Kind.REFUSED,
                List.of(),
                item.team()
                    .map(team -> labels.with(team.label(), team.values().getFirst()))
                    .orElse(labels),
                "",
                "",
                new Detail.Quote(item.text() + " " + change),
                new EventData.Failure(Reason.CONFIG_CHANGED.code(), matchers)))
        : Optional.empty();
  }

  /// Whether an event is an edit of a rule or the routing, and so no rejection.
  public static boolean isChange(Event event) {
    return event.data() instanceof EventData.Failure(String code, _)
        && code.equals(Reason.CONFIG_CHANGED.code());
  }

  /// The changes that concern an alert, newest first. Later ones count too, because today's
  /// configuration explains the past.
  static List<Event> concerning(
      TracedAlert alert, List<RoutePath> routes, EventStore history, ReceiverGraph reach) {
    Set<String> receivers = new HashSet<>();
    Set<String> intervals = new HashSet<>();
    routes.stream()
        .map(RoutePath::route)
        .forEach(route -> {
          receivers.add(route.receiver());
          receivers.addAll(reach.others(route.receiver()));
          intervals.addAll(route.muteTimeIntervals());
          intervals.addAll(route.activeTimeIntervals());
        });
    Map<String, Set<String>> used =
        Map.of(
            RoutingItem.Type.RECEIVER.name(),
            receivers,
            RoutingItem.Type.TIME_INTERVAL.name(),
            intervals);
    return history
        .newest(
            EventQuery.ALL
                .kinds(Event.Kind.REFUSED::equals)
                .label(MARK.name(0), MARK.value(0))
                .since(alert.start().minus(RECENT))
                .where(RoutingChanges::isChange))
        .limit(MAX_READ)
        .map(StoredEvent::event)
        .filter(event ->
            Optional.ofNullable(used.get(event.labels().get(TYPE)))
                .map(names -> names.contains(event.labels().get(NAME)))
                .orElseGet(() -> matches(event, alert.labels())))
        .toList();
  }

  /// Whether a change is to one of these types of item.
  static boolean isOf(Event change, RoutingItem.Type... types) {
    return Stream.of(types).anyMatch(type -> type.name().equals(change.labels().get(TYPE)));
  }

  private static boolean matches(Event change, Labels alert) {
    try {
      return change.data() instanceof EventData.Failure(_, String matchers)
          && Unmet.failing(
                  new MatcherParser(MatcherParser.Mode.UTF8, "history").list(matchers), alert)
              .isEmpty();
    } catch (IllegalArgumentException _) {
      return false; // a later release may record other items
    }
  }
}
