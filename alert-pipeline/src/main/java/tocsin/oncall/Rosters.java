package tocsin.oncall;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import tocsin.labels.Quoting;
import tocsin.replica.ReplicatedMap;

/// The configured schedules with the overrides of all members. Any thread may read them; changes
/// are confined to the loop of the map.
public final class Rosters {
  /// For each schedule, including those that are kept after their end.
  static final int MAX_OVERRIDES = 1_000;

  private static final int MAX_TEXT = 1_000;

  private final ReplicatedMap<String, ShiftOverride> map;
  private final InstantSource clock;
  private final Supplier<String> ids;
  private final List<Consumer<String>> listeners = new ArrayList<>();

  /// By schedule, and then by ID. They outlive their schedule, in case a reload brings it back.
  private final Map<String, Map<String, ShiftOverride>> overrides = new HashMap<>();

  private final Map<String, List<CalendarEvent>> events = new ConcurrentHashMap<>();

  private volatile Map<String, Roster> rosters = Map.of();

  /// A requested override.
  public record Request(
      Optional<String> add,
      Optional<String> remove,
      Instant startsAt,
      Instant endsAt,
      String comment,
      String createdBy) {}

  public Rosters(
      ReplicatedMap<String, ShiftOverride> map, InstantSource clock, Supplier<String> ids) {
    this.map = map;
    this.clock = clock;
    this.ids = ids;
    map.forEach((_, each) -> index(each));
    map.watch((id, before, after) -> {
      String schedule = after.or(() -> before).orElseThrow().schedule();
      after.ifPresentOrElse(
          this::index,
          () ->
              overrides.computeIfPresent(
                  schedule,
                  (_, byId) -> {
                    byId.remove(id);
                    return byId.isEmpty() ? null : byId;
                  }));
      changed(schedule);
    });
  }

  private void changed(String schedule) {
    get(schedule)
        .ifPresent(old -> {
          var updated = new HashMap<>(rosters);
          updated.put(schedule, roster(old.schedule()));
          rosters = updated;
          listeners.forEach(listener -> listener.accept(schedule));
        });
  }

  /// Replaces the events of a schedule's calendar.
  public void useEvents(String schedule, List<CalendarEvent> stored) {
    events.put(schedule, stored);
    changed(schedule);
  }

  /// A configuration with the stored calendars, for a replay. Thread-safe.
  public OnCallConfig withCalendars(OnCallConfig config) {
    var schedules = new HashMap<>(config.schedules());
    schedules.replaceAll((_, schedule) -> withEvents(schedule));
    return new OnCallConfig(
        config.defaultSteps(),
        config.steps(),
        config.teamPolicies(),
        schedules,
        config.heartbeats());
  }

  private Schedule withEvents(Schedule schedule) {
    List<CalendarEvent> stored = events.get(schedule.name());
    return stored == null ? schedule : schedule.withEvents(stored);
  }

  private void index(ShiftOverride each) {
    overrides.computeIfAbsent(each.schedule(), _ -> new HashMap<>()).put(each.id(), each);
  }

  private Roster roster(Schedule schedule) {
    return new Roster(
        withEvents(schedule),
        List.copyOf(overrides.getOrDefault(schedule.name(), Map.of()).values()));
  }

  /// Adds overrides as they are, for a replay.
  public void restore(List<ShiftOverride> stored) {
    stored.forEach(each -> map.put(each.id(), each));
  }

  /// Replaces the schedules.
  public void use(Map<String, Schedule> schedules) {
    var updated = new HashMap<String, Roster>();
    schedules.forEach((name, schedule) -> updated.put(name, roster(schedule)));
    rosters = updated;
  }

  /// Calls back with the name of a schedule whose overrides or calendar have changed, on any
  /// member.
  public void listen(Consumer<String> listener) {
    listeners.add(listener);
  }

  public Optional<Roster> get(String name) {
    return Optional.ofNullable(rosters.get(name));
  }

  public boolean isEmpty() {
    return rosters.isEmpty();
  }

  /// Sorted by name.
  public List<Roster> all() {
    return rosters.values().stream()
        .sorted(Comparator.comparing(each -> each.schedule().name()))
        .toList();
  }

  /// Stores an override, and completes with its ID once it is durable. It starts no earlier than
  /// now, because the past decides which steps have been sent.
  ///
  /// @throws IllegalArgumentException if the request is invalid
  public CompletionStage<String> add(Schedule schedule, Request request) {
    Instant now = clock.instant();
    Optional<String> add = request.add().map(name -> known(schedule, name));
    Optional<String> remove = request.remove().map(name -> known(schedule, name));
    require(
        add.isPresent() || remove.isPresent(), "expected a person to add, one to remove, or both");
    require(!add.equals(remove), "add and remove name the same person");
    require(request.endsAt().isAfter(request.startsAt()), "the end must be after the start");
    require(request.endsAt().isAfter(now), "the end is in the past");

    require(
        request.comment().length() <= MAX_TEXT && request.createdBy().length() <= MAX_TEXT,
        "the comment and the author may each have at most " + MAX_TEXT + " characters");
    Map<String, ShiftOverride> stored = overrides.getOrDefault(schedule.name(), Map.of());
    require(
        stored.size() < MAX_OVERRIDES,
        "a schedule can have at most "
            + MAX_OVERRIDES
            + " overrides, including those of the last 35 days");
    // It must apply after those that this member knows, whatever the clocks say.
    Instant createdAt =
        stored.values().stream()
            .map(each -> each.createdAt().plusNanos(1))
            .filter(now::isBefore)
            .max(Comparator.naturalOrder())
            .orElse(now);
    var made =
        new ShiftOverride(
            ids.get(),
            schedule.name(),
            add,
            remove,
            request.startsAt().isAfter(now) ? request.startsAt() : now,
            request.endsAt(),
            request.comment(),
            request.createdBy(),
            createdAt,
            Optional.empty());
    return map.put(made.id(), made).thenApply(_ -> made.id());
  }

  /// Ends an override. Completes with whether the schedule had it.
  public CompletionStage<Boolean> delete(Schedule schedule, String id) {
    Instant now = clock.instant();
    return map.get(id)
        .filter(found -> found.schedule().equals(schedule.name()) && found.isCurrent(now))
        .map(found -> map.put(id, found.deleted(now)).thenApply(_ -> true))
        .orElseGet(() -> CompletableFuture.completedFuture(false));
  }

  /// The person with this name or alias.
  ///
  /// @throws IllegalArgumentException if there is none
  public static String known(Schedule schedule, String name) {
    return schedule
        .find(name)
        .orElseThrow(() -> new IllegalArgumentException("unknown person " + Quoting.quote(name)))
        .name();
  }

  private static void require(boolean condition, String problem) {
    if (!condition) {
      throw new IllegalArgumentException(problem);
    }
  }
}
