package tocsin.pipeline;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.alerts.AlertLimits;
import tocsin.history.MemoryHistory;
import tocsin.inhibit.InhibitRule;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.loop.EventLoop;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.plan.MuteAction;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.pipeline.Explanation.IntegrationStatus;
import tocsin.replica.Replication;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.silence.SilenceAnswer;
import tocsin.silence.SilenceRequest;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;
import tocsin.timeinterval.TimeInterval;

/// Members in virtual time, and a receiver that records its requests.
final class World {
  final SimLoop loop = new SimLoop();
  final Instant start = loop.now();
  final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  final List<String> sent = new ArrayList<>();

  /// The members that sent each group.
  final Map<String, Set<String>> senders = new HashMap<>();

  boolean recordsOnly;
  Function<Notification, SendResult> answer = _ -> new SendResult.Delivered(Map.of(), "ok");

  /// Replaces [#answer] in a test that needs the whole request.
  Function<SendRequest, SendResult> answerRequest = request -> answer.apply(request.notification());

  Duration sendTakes = Duration.ZERO;
  final Map<String, Duration> slowSenders = new HashMap<>();

  /// The time from a member's start until it is ready.
  Duration settling = Duration.ofMillis(20);

  Duration peerStep = Duration.ofSeconds(2);
  int integrations = 1;
  boolean closesIncidents;
  boolean replacesMessages;
  boolean sendResolved = true;
  MuteAction muteAction = MuteAction.SEND_RESOLVED_WHEN_MUTED;
  int settings;
  final List<Notification> requests = new ArrayList<>();

  /// Whether each `instance` has its own URL.
  boolean templatedTarget;

  int maxAlerts;
  int alertsPerName;
  boolean namesInMetrics;
  boolean heapIsFull;
  int maxGroups;
  DeliveryPolicies outbox = DeliveryPolicies.DEFAULT;
  Map<String, List<TimeInterval>> timeIntervals = Map.of();

  /// Members that cannot reach the receiver.
  Predicate<String> refuses = _ -> false;

  private int ids;

  /// The member whose request is being answered.
  String sender = "";

  /// One member, which does nothing more once it was killed.
  final class Member {
    final PrometheusRegistry metrics = new PrometheusRegistry();
    final AlertPipeline pipeline;
    final EventLoop own;
    final Replication replication;
    private final String name;
    private boolean alive = true;
    private Instant awakeAt = start;

    private Member(String name, PipelineConfig config) {
      this.name = name;
      this.own = new MemberLoop(this, loop);
      this.replication = network.start(name);
      this.pipeline =
          new AlertPipeline(
              new AlertPipeline.Dependencies(
                  own,
                  send ->
                      own.after(
                          slowSenders.getOrDefault(name, sendTakes), () -> sendAs(name, send)),
                  replication,
                  new Seen(this, network),
                  new MemoryHistory(1_000),
                  () -> "silence-" + ++ids,
                  new Random(1)),
              settings(),
              config,
              metrics);
      own.after(settling, pipeline::open);
    }

    Peers peers() {
      return new Seen(this, network);
    }

    /// Posts alerts without waiting for the acknowledgement.
    void post(Alert... alerts) {
      var _ = submit(alerts);
    }

    CompletableFuture<Integer> submit(Alert... alerts) {
      return pipeline.put(List.of(alerts));
    }

    /// Pauses the process. Overdue tasks run afterwards.
    void pause(Duration span) {
      awakeAt = loop.now().plus(span);
    }

    void kill() {
      alive = false;
      network.crash(name);
    }

    String silence(Duration length, Matcher... matchers) {
      var wanted =
          new SilenceRequest(
              Optional.empty(),
              List.of(matchers),
              Optional.empty(),
              loop.now().plus(length),
              "me",
              "quiet",
              Map.of());
      var id = new ArrayList<String>();
      pipeline
          .silences()
          .put(wanted)
          .thenAccept(made -> {
            if (made instanceof SilenceAnswer.Stored(String stored)) {
              id.add(stored);
            }
          });
      advance(1);
      return id.getFirst();
    }
  }

  private record Seen(Member member, PeerNetwork network) implements Peers {
    @Override
    public boolean isInformed() {
      return true;
    }

    @Override
    public boolean hasStalled() {
      return false;
    }

    @Override
    public Duration lag(String peer) {
      return Duration.ZERO;
    }

    @Override
    public Duration backlog() {
      return Duration.ZERO;
    }

    @Override
    public boolean isFlapping(String peer) {
      return false;
    }

    @Override
    public boolean isStarting(String peer) {
      return false;
    }

    @Override
    public boolean hasWrongClock() {
      return false;
    }

    @Override
    public boolean isFit() {
      return true;
    }

    @Override
    public String self() {
      return member.name;
    }

    @Override
    public List<String> live() {
      return network.seenBy(member.name);
    }

    @Override
    public boolean isInMajority() {
      return 2 * live().size() > network.size();
    }

    @Override
    public void watch(Runnable listener) {
      network.watch(() -> {
        if (member.alive) {
          listener.run();
        }
      });
    }
  }

  private record MemberLoop(Member member, SimLoop loop) implements EventLoop {
    @Override
    public Instant now() {
      return loop.now();
    }

    @Override
    public long monotonicNanos() {
      return loop.monotonicNanos();
    }

    @Override
    public Timer after(Duration delay, Runnable task) {
      return loop.after(delay, () -> run(task));
    }

    private void run(Runnable task) {
      Duration still = Duration.between(loop.now(), member.awakeAt);
      if (still.isPositive()) {
        loop.after(still, () -> run(task));
      } else if (member.alive) {
        task.run();
      }
    }

    @Override
    public void execute(Runnable task) {
      after(Duration.ZERO, task);
    }
  }

  private PipelineSettings settings() {
    PipelineSettings defaults = PipelineSettings.defaults();
    return new PipelineSettings(
        defaults.retention(),
        defaults.keepResolved(),
        defaults.startDelay(),
        peerStep,
        new AlertLimits.Bounds(maxAlerts, alertsPerName, namesInMetrics, () -> heapIsFull),
        maxGroups,
        defaults.maxSilences(),
        defaults.maxSilenceBytes());
  }

  Member start(String name) {
    return start(name, config(groupedByName()));
  }

  Member start(String name, PipelineConfig config) {
    return new Member(name, config);
  }

  /// A delivery policy for `pager`.
  static DeliveryPolicies outbox(
      Optional<DeliveryPolicy.Rate> rate, Optional<DeliveryPolicy.Fallback> fallback) {
    var pager =
        new DeliveryPolicy(
            rate, 128, Duration.ofHours(24), DeliveryPolicy.Digest.NEVER, fallback, List.of());
    return new DeliveryPolicies(DeliveryPolicy.DEFAULT, Map.of("pager", pager));
  }

  /// `group_by: [alertname]`, 10 s, 30 s, 2 min.
  static RouteSpec groupedByName(RouteSpec... children) {
    return groupedByName(
        Optional.of(Duration.ofSeconds(10)),
        Optional.of(Duration.ofSeconds(30)),
        Optional.of(Duration.ofMinutes(2)),
        children);
  }

  /// The same with other intervals. Empty means Alertmanager's default.
  static RouteSpec groupedByName(
      Optional<Duration> wait,
      Optional<Duration> interval,
      Optional<Duration> repeat,
      RouteSpec... children) {
    return new RouteSpec(
        Optional.of("pager"),
        List.of(),
        false,
        Optional.of(GroupBy.names("alertname")),
        wait,
        interval,
        repeat,
        List.of(),
        List.of(),
        Map.of(),
        List.of(children));
  }

  /// The same for another receiver; when it is `chat`, there is no pager any more.
  static RouteSpec to(String receiver, RouteSpec root) {
    return new RouteSpec(
        Optional.of(receiver),
        root.matchers(),
        root.continues(),
        root.groupBy(),
        root.groupWait(),
        root.groupInterval(),
        root.repeatInterval(),
        root.muteTimeIntervals(),
        root.activeTimeIntervals(),
        root.labels(),
        root.children());
  }

  PipelineConfig config(RouteSpec root, InhibitRule... inhibitRules) {
    return new PipelineConfig(
        Route.tree(root),
        Stream.of("pager", "chat")
            .filter(name -> name.equals("chat") || !root.receiver().equals(Optional.of("chat")))
            .map(this::receiver)
            .toList(),
        List.of(inhibitRules),
        timeIntervals,
        Duration.ofMinutes(5),
        RouteLabels.VERBATIM,
        outbox);
  }

  private Receiver receiver(String name) {
    return new Receiver(
        name,
        IntStream.range(0, integrations)
            .mapToObj(index ->
                new Integration(
                    "webhook",
                    index,
                    sendResolved,
                    closesIncidents,
                    muteAction,
                    settings,
                    new Endpoint()))
            .toList());
  }

  private final class Endpoint implements Notifier {
    @Override
    public boolean recordsOnly() {
      return recordsOnly;
    }

    @Override
    public SendResult send(SendRequest request) {
      requests.add(request.notification());
      return receive(request);
    }

    @Override
    public boolean replacesMessages() {
      return replacesMessages;
    }

    @Override
    public boolean hasTemplatedTarget() {
      return templatedTarget;
    }

    @Override
    public String target(Notification notification) {
      return notification.alerts().getFirst().labels().get("instance");
    }
  }

  private void sendAs(String name, Runnable send) {
    sender = name;
    send.run();
  }

  private SendResult receive(SendRequest request) {
    Notification notification = request.notification();
    SendResult delivery =
        refuses.test(sender)
            ? new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.OTHER, "no route")
            : answerRequest.apply(request);
    senders.computeIfAbsent(notification.groupKey(), _ -> new HashSet<>()).add(sender);
    sent.add(
        "%ss %s, %s: %s%s"
            .formatted(
                seconds(),
                notification.receiver(),
                notification.reason(),
                list(notification),
                delivery instanceof SendResult.Delivered ? "" : " (failed)"));
    return delivery;
  }

  private static String list(Notification notification) {
    return String.join(
        " ",
        notification.alerts().stream()
            .map(alert ->
                (alert.isResolved(notification.now()) ? "-" : "+") + alert.labels().get("instance"))
            .toList());
  }

  /// The accepted notifications, without their times.
  List<String> delivered() {
    return sent.stream()
        .filter(line -> !line.endsWith("(failed)"))
        .map(line -> line.split("s ", 2)[1])
        .toList();
  }

  private long seconds() {
    return Duration.between(start, loop.now()).toSeconds();
  }

  /// Advances time, and expires map entries each minute.
  void advance(long seconds) {
    for (long left = seconds; left > 0; left -= 60) {
      loop.advance(Duration.ofSeconds(Math.min(left, 60)));
      network.forget();
    }
  }

  /// An alert that expires in five minutes.
  Alert firing(String name, String instance, String... more) {
    Instant now = loop.now();
    return new Alert(
        labels(name, instance, more),
        Labels.EMPTY,
        now,
        now.plus(Duration.ofMinutes(5)),
        now,
        "",
        true);
  }

  /// An alert whose sender ends it in a day.
  Alert firingForADay(String name, String instance) {
    Instant now = loop.now();
    return new Alert(
        labels(name, instance), Labels.EMPTY, now, now.plus(Duration.ofDays(1)), now, "", false);
  }

  /// An alert that resolves now.
  Alert resolved(String name, String instance, String... more) {
    Instant now = loop.now();
    return new Alert(labels(name, instance, more), Labels.EMPTY, start, now, now, "", false);
  }

  /// An alert that resolves at `end`.
  Alert resolvedAt(String name, String instance, Instant end) {
    return new Alert(labels(name, instance), Labels.EMPTY, end, end, loop.now(), "", false);
  }

  private static Labels labels(String name, String instance, String... more) {
    Labels labels = Labels.of("alertname", name, "instance", instance);
    for (int i = 0; i < more.length; i += 2) {
      labels = labels.with(more[i], more[i + 1]);
    }
    return labels;
  }

  static String why(Member member, Alert alert) {
    return integrations(member, alert).getFirst().why();
  }

  /// The explanation for each target of the alert's first route.
  static List<IntegrationStatus> integrations(Member member, Alert alert) {
    return member
        .pipeline
        .explain(alert.fingerprint(), member.pipeline.history().of(alert.fingerprint(), 100))
        .orElseThrow()
        .ways()
        .getFirst()
        .integrations();
  }
}
