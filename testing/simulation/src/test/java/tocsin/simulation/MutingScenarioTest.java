package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.alert.Alert;
import tocsin.alert.Severity;
import tocsin.labels.Labels;
import tocsin.nflog.LogKey;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.routing.Route;
import tocsin.simulation.MutingStory.Span;
import tocsin.simulation.RegularFlushes.Firing;
import tocsin.simulation.RouteShapes.Shape;

/// No mute swallows a page or a resolution, and none causes a page. It runs with one member and
/// with three, on `tocsin.muting.seeds` random routes from `tocsin.seed` on, and on the files in
/// the folder `tocsin.muting.routes`.
@Tag("long")
final class MutingScenarioTest {
  /// A Thursday, shortly before the usual office hours.
  private static final Instant START = Instant.parse("2026-01-01T08:40:00Z");

  private static final Instant BOOT = START.minus(Duration.ofMinutes(6));
  private static final Instant END = START.plus(Duration.ofMinutes(80));
  private static final Duration MAX_DELAY = Duration.ofMinutes(5);
  private static final Duration DELIVERY = Duration.ofSeconds(20);
  private static final Duration RESTART = Duration.ofMinutes(2);
  private static final Pattern CHILD = Pattern.compile("continue: \\w+");

  static Stream<Arguments> cases() throws IOException {
    int first = Integer.getInteger("tocsin.seed", 0);
    var shapes = new ArrayList<>(RouteShapes.inFolder("tocsin.muting.routes"));
    IntStream.range(first, first + Integer.getInteger("tocsin.muting.seeds", 4))
        .forEach(seed -> shapes.add(RouteShapes.random(seed)));
    return shapes.stream()
        .flatMap(shape -> Stream.of(Arguments.of(shape, 1), Arguments.of(shape, 3)));
  }

  private static SplittableRandom random(Shape shape, int members) {
    return new SplittableRandom(31L * shape.name().hashCode() + members);
  }

  @ParameterizedTest
  @MethodSource("cases")
  void anAlertThatWasLeftOutIsSentWhenItsMuteEnds(Shape shape, int members) {
    SplittableRandom random = random(shape, members);
    try (var run = new MutingRun(withTimers(shape, random), "{}", members, BOOT, random)) {
      var story = new MutingStory(run.config, START, random);
      run.schedule(story);
      run.disturb(START, END.minus(Duration.ofMinutes(15)));
      run.advanceTo(END);
      forEachTarget(
          run,
          story,
          (route, integration, key, alerts) -> {
            for (Span alert : alerts) {
              checkPage(run, story, route, key, alert);
              checkResolution(run, route, integration, key, alerts, alert);
            }
            if (alerts.size() == 1) {
              checkSettling(run, story, route, key, alerts.getFirst());
            }
            checkNoDuplicate(run, route, key);
          });
    }
  }

  /// Gives random routes long intervals, and windows of three minutes or more.
  private static String withTimers(Shape shape, SplittableRandom random) {
    if (!shape.name().startsWith("seed")) {
      return shape.file();
    }
    List<String> timers = List.of("", ", group_interval: 25m", ", group_interval: 24h");
    List<String> times =
        List.of("", ", active_time_intervals: [window]", ", mute_time_intervals: [window]");
    List<String> groups = List.of("", ", group_by: ['...']");
    String routes =
        CHILD
            .matcher(shape.file())
            .replaceAll(match ->
                match.group()
                    + timers.get(random.nextInt(3))
                    + times.get(random.nextInt(3))
                    + groups.get(random.nextInt(2)));
    LocalTime opens = LocalTime.of(8, 45).plusMinutes(random.nextInt(25));
    return routes
        + "  - {name: window, time_intervals: [{times: [{start_time: '%s', end_time: '%s'}]}]}"
            .formatted(opens, opens.plusMinutes(random.nextBoolean() ? 3 : 30));
  }

  private static void checkPage(
      MutingRun run, MutingStory story, Route route, LogKey key, Span alert) {
    List<Instant> pages = run.times(key, alert.labels(), false);
    for (Instant at : pages) {
      assertThat(story.isSuppressed(alert, at, at)).as("%s muted at %s", alert, at).isFalse();
      assertThat(story.isOpen(route, at) || story.isOpen(route, at.minus(DELIVERY)))
          .as("%s open at %s", key, at)
          .isTrue();
    }
    Optional<Instant> leftOut = run.leftOut(alert.labels(), key.group(), key.receiver());
    if (leftOut.isEmpty()) {
      return;
    }
    for (Instant at = leftOut.get(); at.isBefore(END); at = at.plusSeconds(1)) {
      Instant deadline = at.plus(wasRestarted(run, at) ? RESTART : DELIVERY);
      boolean isDue =
          alert.contains(deadline)
              && deadline.isBefore(END)
              && story.isOpen(route, at)
              && story.isOpen(route, deadline)
              && !story.isSuppressed(alert, at.minus(MAX_DELAY), deadline);
      if (isDue) {
        assertThat(pages).as("%s at %s by %s", alert, key, deadline).anyMatch(deadline::isAfter);
        return;
      }
    }
  }

  /// A member that is alone cannot know how long ago an inhibition ended while it was down.
  private static boolean wasRestarted(MutingRun run, Instant at) {
    return run.cluster.names().size() == 1
        && run.restarts.stream()
            .anyMatch(each -> Duration.between(each, at).abs().compareTo(RESTART) < 0);
  }

  /// Only the regular flush may page in the minute for which an alert can outlive its inhibitor.
  private static void checkSettling(
      MutingRun run, MutingStory story, Route route, LogKey key, Span alert) {
    List<Instant> pages = run.times(key, alert.labels(), false);
    if (pages.isEmpty() || route.groupInterval().compareTo(MAX_DELAY) <= 0) {
      return;
    }
    Instant at = pages.getFirst();
    long sinceFirst = Duration.between(alert.from().plus(route.groupWait()), at).toSeconds();
    if (sinceFirst % route.groupInterval().toSeconds() > DELIVERY.toSeconds()) {
      assertThat(story.isSuppressed(alert, at.minusSeconds(60), at))
          .as("%s at %s was muted just before %s", alert, key, at)
          .isFalse();
    }
  }

  private static void checkResolution(
      MutingRun run,
      Route route,
      Integration integration,
      LogKey key,
      List<Span> group,
      Span alert) {
    List<Instant> resolutions = run.times(key, alert.labels(), true);
    assertThat(resolutions).as("%s at %s", alert, key).noneMatch(alert.to()::isAfter);
    Instant end =
        integration.closesIncidents()
            ? group.stream().map(Span::to).max(Instant::compareTo).orElseThrow()
            : alert.to();
    if (!integration.sendResolved()
        || run.times(key, alert.labels(), false).isEmpty()
        || end.plus(route.groupInterval()).plus(RESTART).isAfter(END)) {
      return;
    }
    if (integration.closesIncidents()) {
      Notification last = run.sent.get(key).getLast();
      assertThat(last.alerts()).as("%s", key).allMatch(each -> each.isResolved(last.now()));
    } else {
      assertThat(resolutions).as("resolutions of %s at %s", alert, key).isNotEmpty();
    }
  }

  private static void checkNoDuplicate(MutingRun run, Route route, LogKey key) {
    List<Notification> sent = run.sent.getOrDefault(key, List.of());
    for (int i = 1; i < sent.size(); i++) {
      Notification before = sent.get(i - 1);
      if (before.alerts().equals(sent.get(i).alerts())) {
        assertThat(sent.get(i).now())
            .as("%s", key)
            .isAfter(before.now().plus(route.repeatInterval()));
      }
    }
  }

  /// A muted resolution is a notification, and so moves the next repeat. The model therefore has
  /// both settings.
  @ParameterizedTest
  @MethodSource("cases")
  void regularTimersGiveTheFiringNotificationsOfRegularFlushes(Shape shape, int members) {
    SplittableRandom random = random(shape, members);
    for (boolean resolvesWhenMuted : List.of(true, false)) {
      String own = "messages: {send_resolved_when_muted: %s}".formatted(resolvesWhenMuted);
      try (var run = new MutingRun(shape.file(), own, members, BOOT, random)) {
        var story = new MutingStory(run.config, START, random);
        run.schedule(story);
        run.advanceTo(END);
        forEachTarget(
            run,
            story,
            (route, integration, key, alerts) -> {
              if (route.groupInterval().compareTo(MAX_DELAY) <= 0
                  && route.activeTimeIntervals().isEmpty()
                  && route.muteTimeIntervals().isEmpty()) {
                var model = new RegularFlushes(story, route, integration, resolvesWhenMuted);
                assertThat(firing(run, key))
                    .as("%s with %s and %s", key, own, alerts)
                    .isEqualTo(model.run(alerts, END));
              }
            });
      }
    }
  }

  private static List<Firing> firing(MutingRun run, LogKey key) {
    var all = new ArrayList<Firing>();
    for (Notification each : run.sent.getOrDefault(key, List.of())) {
      Set<Labels> alerts =
          each.alerts().stream()
              .filter(alert -> !alert.isResolved(each.now()))
              .map(Alert::labels)
              .collect(Collectors.toSet());
      if (!alerts.isEmpty()) {
        all.add(new Firing(each.now().getEpochSecond(), alerts));
      }
    }
    return all;
  }

  /// Further alerts close a second ring, and are more severe. None is a marker, which no cycle
  /// lifts, unless the routes discard them all.
  @ParameterizedTest
  @MethodSource("cases")
  void oneAlertOfEveryCycleIsSent(Shape shape, int members) {
    SplittableRandom random = random(shape, members);
    int length = random.nextInt(2, 6);
    String rules =
        IntStream.range(0, length)
            .mapToObj(i ->
                "{source_matchers: [ring=r%d], target_matchers: [ring=r%d], equal: [ring_site]}"
                    .formatted(i, (i + 1) % length))
            .collect(Collectors.joining(", ", "\ninhibit_rules: [", "]\n"));
    String routes = shape.file().replaceFirst("(?ms)^inhibit_rules:.*?(?=^[a-z]|\\z)", "") + rules;
    try (var run = new MutingRun(routes, "{}", members, BOOT, random)) {
      List<Labels> any =
          new MutingStory(run.config, START, random)
              .alerts.stream()
                  .map(Span::labels)
                  .map(each ->
                      Severity.of(each) == Severity.INFO ? each.with("severity", "warning") : each)
                  .toList();
      List<Labels> routed =
          any.stream()
              .filter(each -> isRouted(run, each) && isRouted(run, each.with("severity", "p0")))
              .toList();
      List<Labels> all = routed.isEmpty() ? any : routed;
      var ring = new ArrayList<Span>();
      for (int i = 0; i < 3 * length; i++) {
        Labels labels =
            all.get(i % all.size())
                .with("ring", "r" + i % length)
                .with("ring_site", i < 2 * length ? "north" : "south")
                .with("story", "n" + i);
        boolean joinsLater = i >= length && i < 2 * length;
        Instant from = joinsLater ? START.plus(Duration.ofMinutes(21)) : START;
        ring.add(
            new Span(
                joinsLater ? labels.with("severity", "p0") : labels,
                from.plusMillis(100L * i),
                END.plusSeconds(1)));
      }
      ring.forEach(run::schedule);
      run.disturb(START, END.minus(Duration.ofMinutes(15)));
      run.advanceTo(END);
      for (String site : List.of("north", "south")) {
        List<Span> cycle =
            ring.stream().filter(each -> each.labels().get("ring_site").equals(site)).toList();
        checkCycle(run, cycle);
      }
    }
  }

  private static void checkCycle(MutingRun run, List<Span> cycle) {
    Set<Labels> paged =
        run.sent.values().stream()
            .flatMap(List::stream)
            .flatMap(each -> each.alerts().stream())
            .map(Alert::labels)
            .filter(each -> cycle.stream().anyMatch(one -> one.labels().equals(each)))
            .collect(Collectors.toSet());
    boolean reachesAnyone = cycle.stream().anyMatch(each -> isRouted(run, each.labels()));
    // An urgent alert that joins a cycle of warnings is sent too.
    long urgencies =
        cycle.stream()
                .filter(each -> each.from().isBefore(START.plusSeconds(60)))
                .anyMatch(each -> Severity.of(each.labels()).isUrgent())
            ? 1
            : cycle.stream().map(each -> Severity.of(each.labels()).isUrgent()).distinct().count();
    assertThat(paged).as("sent of %s", cycle).hasSize(reachesAnyone ? (int) urgencies : 0);
  }

  private static boolean isRouted(MutingRun run, Labels alert) {
    return run.config.route().match(alert).stream()
        .anyMatch(route -> !run.integrations(route.receiver()).isEmpty());
  }

  private interface TargetCheck {
    void accept(Route route, Integration integration, LogKey key, List<Span> alerts);
  }

  /// Leaves out routes with equal matchers and receiver, which share their notifications.
  private static void forEachTarget(MutingRun run, MutingStory story, TargetCheck check) {
    var routes = new ArrayList<Route>();
    run.config.route().walk(routes::add);
    for (Route route : routes) {
      boolean hasTwin =
          routes.stream()
              .filter(other -> !other.equals(route) && other.key().equals(route.key()))
              .anyMatch(other -> other.receiver().equals(route.receiver()));
      if (hasTwin) {
        continue;
      }
      story
          .groups(route)
          .forEach((group, alerts) -> {
            for (Integration each : run.integrations(route.receiver())) {
              check.accept(route, each, each.key(group, route.receiver()), alerts);
            }
          });
    }
  }
}
