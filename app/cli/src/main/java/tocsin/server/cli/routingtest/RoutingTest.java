package tocsin.server.cli.routingtest;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import tocsin.alert.Alert;
import tocsin.duration.DurationText;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.loop.VirtualLoop;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.notify.plan.MuteAction;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;
import tocsin.pipeline.PipelineConfig;
import tocsin.problem.detect.Audience;
import tocsin.rules.unittest.Failure;
import tocsin.rules.unittest.RuleTestFile.GroupCheck;
import tocsin.rules.unittest.RuleTestFile.InputAlert;
import tocsin.rules.unittest.RuleTestFile.InputSilence;
import tocsin.rules.unittest.RuleTestFile.NotificationCheck;
import tocsin.rules.unittest.RuleTestFile.Test;
import tocsin.rules.unittest.RuleTestRun.Onward;
import tocsin.server.replay.VirtualPipeline;

/// Sends a unit test's alerts through a virtual pipeline, and checks its assertions on groups,
/// muting and notifications.
public final class RoutingTest implements Onward {
  private static final Duration VALID = Duration.ofMinutes(5);

  private final Test test;
  private final VirtualLoop loop;

  private final VirtualPipeline pipeline;
  private final List<Due> due = new ArrayList<>();
  private Optional<Instant> renderingAt = Optional.empty();

  /// A test without `tocsin.yml`. Even a receiver without integrations gets notifications.
  public static RoutingTest of(Test test, VirtualLoop loop, PipelineConfig config) {
    var pages = new ArrayList<VirtualPipeline.Page>();
    Notifier capture =
        about -> {
          pages.add(new VirtualPipeline.Page(loop.now(), "any", about));
          return new SendResult.Delivered(Map.of(), "");
        };
    List<Receiver> receivers =
        config.receivers().stream().map(each -> withOneIntegration(each, capture)).toList();
    return new RoutingTest(
        test, loop, new VirtualPipeline(loop, config.withReceivers(receivers)), pages);
  }

  static Receiver withOneIntegration(Receiver receiver, Notifier notifier) {
    List<Integration> configured = receiver.integrations();
    boolean sendResolved =
        configured.isEmpty() || configured.stream().anyMatch(Integration::sendResolved);
    MuteAction muteAction =
        configured.stream()
            .filter(Integration::sendResolved)
            .map(Integration::effectiveMuteAction)
            .max(Comparator.naturalOrder())
            .orElse(MuteAction.SEND_RESOLVED_WHEN_MUTED);
    // Where an alarm goes depends on which receivers page.
    String type =
        configured.stream()
            .map(Integration::name)
            .max(Comparator.comparing(Audience::isPager))
            .orElse("any");
    return new Receiver(
        receiver.name(),
        receiver.labels(),
        List.of(new Integration(type, 0, sendResolved, false, muteAction, 0, notifier)));
  }

  /// Creates the test's silences.
  ///
  /// @param pages to which the pipeline adds its notifications
  /// @throws IllegalArgumentException if a matcher is invalid
  RoutingTest(
      Test test, VirtualLoop loop, VirtualPipeline pipeline, List<VirtualPipeline.Page> pages) {
    this.test = test;
    this.loop = loop;
    this.pipeline = pipeline;
    for (GroupCheck check : test.routing().groupChecks()) {
      at(check.evalTime(), failures -> look(check, failures));
    }
    for (NotificationCheck check : test.routing().notificationChecks()) {
      at(check.to(), new NotificationMatch(test, this::render, check, pages)::into);
    }
    var parser = new MatcherParser(MatcherParser.Mode.FALLBACK, "test");
    for (InputSilence silence : test.routing().silences()) {
      var matchers = new ArrayList<Matcher>();
      silence.matchers().forEach(text -> matchers.addAll(parser.list(text)));
      pipeline.silence(
          matchers, test.start().plus(silence.from()), test.start().plus(silence.until()));
    }
    loop.settle();
  }

  @Override
  public void accept(List<Alert> alerts) {
    pipeline.put(alerts);
  }

  @Override
  public void step(Instant now) {
    post(now, Duration.ZERO);
  }

  /// Posts the input alerts.
  ///
  /// @param margin is added to the time until they expire
  void post(Instant now, Duration margin) {
    var posted = new ArrayList<Alert>();
    for (InputAlert input : test.routing().alerts()) {
      input.at(test.start(), now, VALID.plus(margin)).ifPresent(posted::add);
    }
    // A sender does not repeat the end of an alert that has fired again.
    var newest = new HashMap<Labels, Instant>();
    posted.forEach(alert ->
        newest.merge(alert.labels(), alert.startsAt(), BinaryOperator.maxBy(Instant::compareTo)));
    posted.removeIf(
        alert -> alert.isResolved(now) && !alert.startsAt().equals(newest.get(alert.labels())));
    if (!posted.isEmpty()) {
      pipeline.put(posted);
      loop.settle();
    }
  }

  /// An action or assertion, and its time.
  private record Due(Instant at, Consumer<List<Failure>> action) {}

  /// Schedules an action, which may add failures, for a time after the start.
  void at(Duration time, Consumer<List<Failure>> action) {
    due.add(new Due(test.start().plus(time), action));
    due.sort(Comparator.comparing(Due::at));
  }

  /// The time of the last action or assertion.
  Instant end() {
    return due.isEmpty() || due.getLast().at().isBefore(test.end())
        ? test.end()
        : due.getLast().at();
  }

  /// The time for templates. Expected texts are rendered after their notification was sent.
  Instant templateTime() {
    return renderingAt.orElse(loop.now());
  }

  private String render(String template, Notification sent) {
    renderingAt = Optional.of(sent.now());
    try {
      return pipeline
          .pipeline()
          .config()
          .routeLabels()
          .render(Map.of("text", template), sent)
          .get("text");
    } finally {
      renderingAt = Optional.empty();
    }
  }

  @Override
  public List<Failure> check(Instant fromInclusive, Instant toExclusive) {
    var failures = new ArrayList<Failure>();
    for (Due each : due) {
      if (!each.at().isBefore(fromInclusive) && each.at().isBefore(toExclusive)) {
        loop.advanceTo(each.at());
        each.action().accept(failures);
      }
    }
    return failures;
  }

  private void look(GroupCheck check, List<Failure> into) {
    List<AlertView> found = pipeline.views().alerts(labels -> contains(labels, check.labels()));
    String name =
        "routing of " + check.labels() + ", time: " + DurationText.format(check.evalTime());
    if (found.isEmpty()) {
      if (!check.state().filter("absent"::equals).isPresent()) {
        into.add(Failure.of(test, name + ", no such alert fires"));
      }
      return;
    }
    for (AlertView alert : found) {
      List<String> difference = difference(check, alert);
      if (!difference.isEmpty()) {
        into.add(Failure.of(test, name + ", alert " + alert.alert().labels(), difference));
      }
    }
  }

  private List<String> difference(GroupCheck check, AlertView alert) {
    var lines = new ArrayList<String>();
    check
        .receivers()
        .filter(expected -> !expected.equals(alert.receivers()))
        .ifPresent(expected ->
            lines.add("receivers: expected " + expected + ", got " + alert.receivers()));
    List<GroupView> groups = pipeline.views().groups(alert.alert().labels()::equals, _ -> true);
    check
        .groupLabels()
        .ifPresent(expected -> {
          List<Labels> got = groups.stream().map(GroupView::labels).sorted().toList();
          if (!expected.stream().sorted().toList().equals(got)) {
            lines.add("groups: expected " + expected + ", got " + got);
          }
        });
    String state = state(alert, groups);
    check
        .state()
        .filter(expected -> !expected.equals(state))
        .ifPresent(expected -> lines.add("state: expected " + expected + ", got " + state));
    return lines;
  }

  private static String state(AlertView alert, List<GroupView> groups) {
    if (!alert.status().silencedBy().isEmpty()) {
      return "silenced";
    }
    if (!alert.status().inhibitedBy().isEmpty()) {
      return "inhibited";
    }
    boolean muted =
        !groups.isEmpty()
            && groups.stream()
                .flatMap(group -> group.alerts().stream())
                .noneMatch(each -> each.status().mutedBy().isEmpty());
    return muted ? "muted" : "active";
  }

  /// Whether a label set has these labels among others.
  static boolean contains(Labels all, Labels some) {
    for (int i = 0; i < some.size(); i++) {
      if (!all.get(some.name(i)).equals(some.value(i))) {
        return false;
      }
    }
    return true;
  }
}
