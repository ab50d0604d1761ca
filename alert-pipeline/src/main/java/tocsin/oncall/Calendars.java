package tocsin.oncall;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.ClusterView;
import tocsin.cluster.RendezvousHash;
import tocsin.loop.EventLoop;
import tocsin.oncall.CalendarSchema.Content;
import tocsin.oncall.FetchSchema.Failure;
import tocsin.oncall.FetchSchema.Fetch;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// Fetches the calendars of schedules, and gives the stored ones to the rosters. Confined to the
/// loop of its maps.
///
/// Each fetch has its own order of members, so one that cannot reach a calendar does not keep the
/// others from trying. The first announces its attempt, and the next steps in if it does not.
public final class Calendars {
  private static final Logger LOG = LoggerFactory.getLogger(Calendars.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
  private static final Duration PEER_STEP = Duration.ofSeconds(5);
  private static final Duration PAST = Duration.ofDays(31);
  private static final Duration TOLERATED_FAILURE = Duration.ofHours(1);

  private final ReplicatedMap<String, Content> contents;
  private final ReplicatedMap<String, Fetch> fetches;
  private final EventLoop loop;
  private final ClusterView cluster;

  private final Loader loader;
  private final Executor fetchers;
  private final OnCallMetrics metrics;
  private final Set<String> fetching = new HashSet<>();

  /// By schedule.
  private Map<String, Source> sources = Map.of();

  private boolean started;
  private boolean checking;

  /// Downloads and expands a calendar. It blocks.
  @FunctionalInterface
  public interface Loader {
    /// The events that overlap a period.
    ///
    /// @throws IOException with a message that has no secret
    Content load(Schedule.Feed feed, ZoneId location, Instant from, Instant until)
        throws IOException, InterruptedException;
  }

  /// A configured calendar.
  ///
  /// @param newSince when this member got these settings; empty once anybody has tried them
  private record Source(Schedule.Calendar calendar, ZoneId location, Optional<Instant> newSince) {
    int settings() {
      return Objects.hash(calendar.feed().fingerprint(), location.getId());
    }

    Source tried() {
      return new Source(calendar, location, Optional.empty());
    }
  }

  public Calendars(
      Replication replication,
      EventLoop loop,
      ClusterView cluster,
      Rosters rosters,
      Loader loader,
      Executor fetchers,
      OnCallMetrics metrics) {
    this.metrics = metrics;
    this.contents = replication.open(CalendarSchema.MAP, loop);
    this.fetches = replication.open(FetchSchema.MAP, loop);
    this.loop = loop;
    this.cluster = cluster;

    this.loader = loader;
    this.fetchers = fetchers;
    contents.forEach((name, content) -> rosters.useEvents(name, content.events()));
    contents.watch(
        (name, _, after) -> rosters.useEvents(name, after.map(Content::events).orElse(List.of())));
  }

  /// Replaces the schedules.
  public void use(Map<String, Schedule> schedules) {
    Set<String> before = sources.keySet();
    sources = new TreeMap<>();
    schedules.forEach((name, schedule) ->
        schedule
            .calendar()
            .ifPresent(calendar ->
                sources.put(
                    name, new Source(calendar, schedule.location(), Optional.of(loop.now())))));
    before.stream().filter(name -> !sources.containsKey(name)).forEach(metrics::calendarRemoved);
    schedule();
  }

  /// Begins to fetch, once the state of peers has arrived.
  public void start() {
    started = true;
    sources.replaceAll(
        (_, each) -> new Source(each.calendar(), each.location(), Optional.of(loop.now())));
    schedule();
  }

  private void schedule() {
    if (started && !checking && !sources.isEmpty()) {
      checking = true;
      loop.after(CHECK_INTERVAL, this::check);
    }
  }

  private void check() {
    checking = false;
    schedule();
    sources.replaceAll((name, source) -> {
      Optional<Fetch> last = fetches.get(name);
      Source current =
          last.filter(fetch -> fetch.settings() == source.settings()).isPresent()
              ? source.tried()
              : source;
      if (fetching.contains(name) || !isTurn(name, current, last)) {
        return current;
      }
      fetch(name, current);
      return current.tried();
    });
  }

  private boolean isTurn(String name, Source source, Optional<Fetch> last) {
    Instant now = loop.now();
    // An attempt that seems to lie in the future was made with a wrong clock.
    Instant lastAt =
        last.map(Fetch::at)
            .filter(now.plus(Replication.CLOCKS_APART)::isAfter)
            .orElse(Instant.EPOCH);
    Instant due = source.newSince().orElse(lastAt.plus(source.calendar().refresh()));
    return !now.isBefore(due)
        && !now.isBefore(
            due.plus(
                PEER_STEP.multipliedBy(
                    RendezvousHash.rank(cluster.live(), cluster.self(), name + lastAt))));
  }

  private void fetch(String name, Source source) {
    fetching.add(name);
    record(name, source, failure(name));
    // The period moves once a day, so most fetches change nothing.
    Instant today = loop.now().truncatedTo(ChronoUnit.DAYS);
    fetchers.execute(() -> {
      try {
        Content content =
            loader.load(
                source.calendar().feed(),
                source.location(),
                today.minus(PAST),
                today.plus(Roster.HORIZON).plus(Duration.ofDays(1)));
        loop.executeUnbounded(() -> loaded(name, source, content));
      } catch (IOException e) {
        loop.executeUnbounded(() -> failed(name, source, String.valueOf(e.getMessage())));
      } catch (RuntimeException e) {
        // Its message could quote the URL.
        loop.executeUnbounded(() -> failed(name, source, "unexpected " + e.getClass().getName()));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      } finally {
        loop.executeUnbounded(() -> fetching.remove(name));
      }
    });
  }

  private void loaded(String name, Source source, Content content) {
    Source current = sources.get(name);
    if (current == null || current.settings() != source.settings()) {
      return;
    }
    if (!contents.get(name).equals(Optional.of(content))) {
      content
          .warnings()
          .forEach(warning ->
              LOG.atWarn()
                  .addKeyValue("schedule", name)
                  .addKeyValue("err", warning)
                  .log("A calendar was read only in part"));
      var _ = contents.put(name, content);
    }
    metrics.fetched(name, true);
    record(name, source, Optional.empty());
  }

  private void failed(String name, Source source, String error) {
    LOG.atWarn()
        .addKeyValue("schedule", name)
        .addKeyValue("err", error)
        .log("Reading a calendar failed; its shifts stay as they are");
    if (sources.containsKey(name)) {
      metrics.fetched(name, false);
    }
    record(
        name,
        source,
        Optional.of(new Failure(failure(name).map(Failure::since).orElse(loop.now()), error)));
  }

  private void record(String name, Source source, Optional<Failure> failure) {
    var _ = fetches.put(name, new Fetch(loop.now(), source.settings(), failure));
  }

  private Optional<Failure> failure(String name) {
    return fetches.get(name).flatMap(Fetch::failure);
  }

  /// The problems of a schedule and its calendar. Gaps count once a calendar has been read.
  public List<ScheduleProblem> problems(Roster roster) {
    String name = roster.schedule().name();
    if (roster.schedule().calendar().isEmpty()) {
      return ScheduleProblem.of(roster, loop.now());
    }
    Optional<Content> content = contents.get(name);
    var problems = new ArrayList<ScheduleProblem>();
    content.ifPresent(read -> {
      problems.addAll(ScheduleProblem.of(roster, loop.now()));
      if (!read.warnings().isEmpty()) {
        problems.add(
            new ScheduleProblem(
                ScheduleProblem.Kind.BAD_EVENT,
                "The calendar of %s was read only in part: %s"
                    .formatted(name, String.join("; ", read.warnings()))));
      }
    });
    failure(name)
        .filter(failure ->
            content.isEmpty() || failure.since().plus(TOLERATED_FAILURE).isBefore(loop.now()))
        .ifPresent(failure ->
            problems.add(
                new ScheduleProblem(
                    ScheduleProblem.Kind.CALENDAR_FAILING,
                    "The calendar of %s cannot be read since %s: %s"
                        .formatted(name, BuiltInAlerts.text(failure.since()), failure.error()))));
    return problems;
  }
}
