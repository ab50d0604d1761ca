package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import tocsin.history.Event;
import tocsin.routing.Route;
import tocsin.server.explain.path.PathLine.Weight;
import tocsin.silence.SilenceWindows;
import tocsin.timeinterval.TimeInterval;

/// Says what the time intervals of an alert's routes decide, and which nearly muted it.
///
/// @param routes those whose settings the reader may see
record TimeTrace(RunningConfig config, TracedAlert alert, List<RoutePath> routes) {
  private static final Duration HORIZON = Duration.ofDays(35);

  Stream<PathLine> applied() {
    Instant at =
        alert.current().isPresent()
            ? alert.at()
            : alert.lastMuting().map(Event::at).orElseGet(alert::decidedAt);
    return routes.stream()
        .flatMap(path ->
            Stream.concat(
                path.route().activeTimeIntervals().stream()
                    .map(name -> decided(active(path, name, at), name, !contains(name, at))),
                path.route().muteTimeIntervals().stream()
                    .filter(name -> contains(name, at))
                    .map(name -> decided(muted(path, name, at), name, true))));
  }

  private PathLine decided(String text, String name, boolean mutes) {
    return Stage.MUTING
        .decided(text)
        .weighing(
            mutes && alert.isMuted() ? Weight.ORDINARY : Weight.NONE,
            name + " means " + IntervalText.of(parts(name)));
  }

  private String active(RoutePath path, String name, Instant at) {
    String rule = "The %s is active only during %s, ".formatted(path.name(), describe(name));
    if (contains(name, at)) {
      return rule + "and the time was " + local(name, at);
    }
    String start =
        window(name, at).map(next -> "; that starts at " + time(next.start())).orElse("");
    return rule + "but " + whyOutside(name, at) + start;
  }

  private String muted(RoutePath path, String name, Instant at) {
    String end =
        window(name, at)
            .filter(each -> each.end().isBefore(at.plus(HORIZON)))
            .map(each -> "; that ends at " + time(each.end()))
            .orElse("");
    return "The %s is muted during %s, and the time was %s%s"
        .formatted(path.name(), describe(name), local(name, at), end);
  }

  Stream<NearMiss> nearMisses() {
    Instant at = alert.decidedAt();
    Set<String> used = new HashSet<>();
    config
        .pipeline()
        .route()
        .walk(route -> {
          used.addAll(route.muteTimeIntervals());
          used.addAll(route.activeTimeIntervals());
        });
    Stream<NearMiss> unused =
        config
            .intervalNames()
            .filter(name -> !used.contains(name) && contains(name, at))
            .limit(1)
            .map(name ->
                new NearMiss(
                    "The time interval " + name,
                    List.of(
                        new Unmet(
                            "no route lists it in mute_time_intervals"
                                + " or active_time_intervals",
                            false)),
                    1));
    return Stream.concat(routes.stream().flatMap(path -> nearMisses(path, at).stream()), unused);
  }

  private List<NearMiss> nearMisses(RoutePath path, Instant at) {
    var found = new ArrayList<NearMiss>();
    Route own = path.route();
    own.muteTimeIntervals().stream()
        .filter(name -> !contains(name, at))
        .forEach(name ->
            found.add(
                new NearMiss(
                    "The mute interval " + describe(name),
                    List.of(new Unmet(whyOutside(name, at), false)),
                    1,
                    true)));
    for (Route parent : path.routes().subList(0, path.routes().size() - 1)) {
      List<Unmet> notInherited =
          List.of(
              new Unmet(
                  "it is set on the parent route %s, and the child %s does not inherit time intervals"
                      .formatted(
                          ShortForms.matchers(parent.matchers()),
                          ShortForms.matchers(own.matchers())),
                  true));
      parent.muteTimeIntervals().stream()
          .filter(name -> contains(name, at) && !own.muteTimeIntervals().contains(name))
          .forEach(name -> found.add(new NearMiss("The mute interval " + name, notInherited, 1)));
      if (own.activeTimeIntervals().isEmpty()
          && parent.activeTimeIntervals().stream().noneMatch(name -> contains(name, at))) {
        parent
            .activeTimeIntervals()
            .forEach(
                name -> found.add(new NearMiss("The active interval " + name, notInherited, 1)));
      }
    }
    return found;
  }

  private List<TimeInterval> parts(String name) {
    return config.pipeline().timeIntervals().getOrDefault(name, List.of());
  }

  private boolean contains(String name, Instant at) {
    return parts(name).stream().anyMatch(each -> each.contains(at));
  }

  private Optional<SilenceWindows.Window> window(String name, Instant at) {
    return new SilenceWindows(parts(name)).windows(at, HORIZON).findFirst();
  }

  private String describe(String name) {
    return name + " (" + IntervalText.of(parts(name)) + ")";
  }

  private String local(String name, Instant at) {
    return parts(name).stream()
        .filter(each -> each.contains(at))
        .findFirst()
        .map(each -> IntervalText.local(each, at))
        .orElseThrow();
  }

  private String whyOutside(String name, Instant at) {
    return IntervalText.whyOutside(parts(name), at);
  }
}
