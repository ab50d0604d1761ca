package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.nflog.LogKey;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.pipeline.PipelineConfig;
import tocsin.simulation.MutingStory.Span;

/// Whole members that get alerts and silences, and receivers that keep their notifications.
final class MutingRun implements AutoCloseable {
  final SimCluster cluster;
  final PipelineConfig config;
  final Map<LogKey, List<Notification>> sent = new HashMap<>();

  /// When members were restarted.
  final List<Instant> restarts = new ArrayList<>();

  private final SplittableRandom random;

  /// @param start when the members start
  MutingRun(String routes, String own, int members, Instant start, SplittableRandom random) {
    this.random = random;
    cluster = new SimCluster(random.split(), members);
    cluster.time.advance(Duration.between(cluster.time.now(), start));
    cluster.setup.configuration = SimSetup.configuration(routes, own, ProblemSite.NO_RULES);
    cluster.setup.replication = Optional.empty();
    cluster.setup.notifiers =
        (_, routing) ->
            routing
                .pipeline()
                .withReceivers(
                    routing.pipeline().receivers().stream().map(this::recording).toList());
    cluster.startAll();
    cluster.time.advance(Duration.ofMinutes(1));
    config = member().pipeline().config();
  }

  private Receiver recording(Receiver receiver) {
    var integrations = new ArrayList<Integration>();
    for (Integration each : receiver.integrations()) {
      integrations.add(
          each.sendingTo(request -> {
            var notification = request.notification();
            LogKey key = each.key(notification.groupKey(), receiver.name());
            sent.computeIfAbsent(key, _ -> new ArrayList<>()).add(notification);
            return new SendResult.Delivered(Map.of(), "ok");
          }));
    }
    return new Receiver(receiver.name(), integrations);
  }

  private SimMember member() {
    List<SimMember> live = List.copyOf(cluster.live().values());
    return live.get(random.nextInt(live.size()));
  }

  void schedule(MutingStory story) {
    story.alerts.forEach(this::schedule);
    for (Span silence : story.silences) {
      var matcher = Matcher.equal("story", silence.labels().get("story"));
      Duration length = Duration.between(silence.from(), silence.to());
      cluster.at(silence.from(), () -> member().silence(matcher, length, () -> {}));
    }
  }

  void schedule(Span alert) {
    cluster.at(alert.from(), () -> post(alert, alert.to().plus(Duration.ofHours(1))));
    cluster.at(alert.to(), () -> post(alert, alert.to()));
  }

  private void post(Span alert, Instant end) {
    var _ =
        member()
            .post(
                now -> new Alert(alert.labels(), Labels.EMPTY, alert.from(), end, now, "", false));
  }

  /// Every few minutes, reloads all members or kills one. In a cluster, it stays down for a while.
  ///
  /// @param from a whole minute. The faults are clear of the events of a [MutingStory]
  void disturb(Instant from, Instant to) {
    Instant at = from.plusSeconds(5);
    while (at.isBefore(to)) {
      at = at.plusSeconds(10L * random.nextInt(30, 60));
      String name = cluster.names().get(random.nextInt(cluster.names().size()));
      if (random.nextInt(3) == 0) {
        cluster.at(at, () -> cluster.live().values().forEach(SimMember::reload));
        continue;
      }
      Instant back = at.plusSeconds(cluster.names().size() > 1 ? 180 : 0).plusMillis(100);
      cluster.at(at, () -> cluster.crash(name));
      cluster.at(back, () -> cluster.start(name));
      restarts.addAll(List.of(at, back));
    }
  }

  void advanceTo(Instant end) {
    cluster.time.advance(Duration.between(cluster.time.now(), end));
  }

  List<Integration> integrations(String receiver) {
    return config.receivers().stream()
        .filter(each -> each.name().equals(receiver))
        .flatMap(each -> each.integrations().stream())
        .toList();
  }

  /// When an integration got an alert as firing, or as resolved.
  List<Instant> times(LogKey key, Labels alert, boolean resolved) {
    return sent.getOrDefault(key, List.of()).stream()
        .filter(each ->
            each.alerts().stream()
                .filter(one -> one.labels().equals(alert))
                .anyMatch(one -> one.isResolved(each.now()) == resolved))
        .map(Notification::now)
        .toList();
  }

  /// When a flush of a group first left out an alert, by the histories of the members.
  Optional<Instant> leftOut(Labels alert, String group, String receiver) {
    return cluster.live().values().stream()
        .flatMap(member -> member.pipeline().history().of(alert.fingerprint(), 1_000).stream())
        .filter(event -> event.kind().isMuting())
        .filter(event -> event.group().equals(group) && event.receiver().equals(receiver))
        .map(Event::at)
        .min(Instant::compareTo);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
