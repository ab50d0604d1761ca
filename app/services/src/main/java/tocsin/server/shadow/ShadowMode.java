package tocsin.server.shadow;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;
import tocsin.net.WebUrl;
import tocsin.nflog.LogKey;
import tocsin.nflog.NotificationLog;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.oncall.ReceiverGraph;
import tocsin.pipeline.AlertPipeline;
import tocsin.pipeline.PipelineConfig;
import tocsin.replica.ReplicatedMap;

/// Replaces every notifier with one that only records. The rest of the pipeline runs unchanged, so
/// its notification log is current when shadow mode ends. Methods block; do not call them on the
/// loop.
///
/// The log's entries are marked as only recorded. After the switch, Alertmanager's last copy for
/// the group replaces such an entry, so that what nobody got is sent. If there is no copy, the
/// entry counts as sent unless there was a sign that Alertmanager did not send it.
public final class ShadowMode implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ShadowMode.class);

  private final EventLoop loop;
  private final AlertPipeline pipeline;
  private final Supplier<ReceiverGraph> reach;
  private final BiConsumer<LogKey, GroupNotification> sentByAlertmanager;
  private final Consumer<LogKey> needsCopy;
  private final MemberModes modes;
  private final ObservationLog log;
  private final SilenceFollower follower;
  private final RemoteDiagnosis diagnosis;
  private final Thread poller;

  /// Starts following Alertmanager.
  ///
  /// @param sentByAlertmanager called on the loop for each integration that a copy applies to
  /// @param needsCopy called on the loop for each integration whose recorded notification counts as
  ///   sent only as far as copies show
  public ShadowMode(
      AlertmanagerClient client,
      EventLoop loop,
      AlertPipeline pipeline,
      Supplier<ReceiverGraph> reach,
      MemberModes modes,
      ReplicatedMap<String, Observation> observations,
      BiConsumer<LogKey, GroupNotification> sentByAlertmanager,
      Consumer<LogKey> needsCopy,
      PrometheusRegistry registry) {
    this.loop = loop;
    this.pipeline = pipeline;
    this.reach = reach;
    this.modes = modes;
    this.sentByAlertmanager = sentByAlertmanager;
    this.needsCopy = needsCopy;
    log = new ObservationLog(observations, registry);
    diagnosis = new RemoteDiagnosis(client);
    follower =
        new SilenceFollower(
            client,
            silences ->
                loop.ask(() -> pipeline.silences().adopt(silences))
                    .thenCompose(written -> written)
                    .join());
    GaugeWithCallback.builder()
        .name("tocsin_shadow_alertmanager_up")
        .help("Whether the last poll of the shadowed Alertmanager succeeded.")
        .callback(gauge -> gauge.call(follower.error().isEmpty() ? 1 : 0))
        .register(registry);
    LOG.atWarn()
        .addKeyValue("alertmanager", client.replicas().stream().map(WebUrl::withoutLogin).toList())
        .log("Shadow mode is on: no notifications will be sent");
    poller = Thread.ofVirtual().name("shadow").start(follower::run);
  }

  /// A copy of a configuration that cannot send.
  public PipelineConfig withoutSending(PipelineConfig config) {
    return config.withReceivers(config.receivers().stream().map(this::recording).toList());
  }

  /// Alertmanager sends one copy for a receiver, so one integration represents it in the report:
  /// the first of those that behave most like a webhook.
  private Receiver recording(Receiver receiver) {
    Optional<Integration> reported =
        receiver.integrations().stream()
            .min(
                Comparator.comparing((Integration each) -> !each.sendResolved())
                    .thenComparing(Integration::closesIncidents)
                    .thenComparing(Integration::resolvesWhenMuted));
    var integrations = new ArrayList<Integration>();
    for (Integration real : receiver.integrations()) {
      boolean isReported = reported.equals(Optional.of(real));
      integrations.add(
          real.sendingTo(
              new Notifier() {
                @Override
                public SendResult send(SendRequest request) throws InterruptedException {
                  return record(request, receiver, real, isReported);
                }

                @Override
                public boolean recordsOnly() {
                  return true;
                }
              }));
    }
    return new Receiver(receiver.name(), receiver.labels(), integrations);
  }

  /// While Alertmanager is down, neither system pages. The notification then stays in the outbox,
  /// so that it is sent if shadow mode ends.
  private SendResult record(
      SendRequest request, Receiver receiver, Integration integration, boolean isReported)
      throws InterruptedException {
    Notification notification = request.notification();
    follower.refresh();
    Optional<String> problem = problem();
    if (problem.isPresent()) {
      return new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.OTHER, problem.get());
    }
    if (isReported) {
      GroupNotification sent = GroupNotification.of(notification);
      LogKey key = integration.key(sent.groupKey(), sent.receiver());
      Observation observation =
          Observation.of(false, Instant.now(), sent, sent.firing(), diagnose(request, key));
      loop.executeUnbounded(() -> {
        log.add(observation);
        if (mayBeUnsent(notification, observation)) {
          receiver
              .integrations()
              .forEach(each -> needsCopy.accept(each.key(sent.groupKey(), sent.receiver())));
        }
      });
      LOG.atInfo()
          .addKeyValue("receiver", sent.receiver())
          .addKeyValue("aggrGroup", sent.groupKey())
          .addKeyValue("firing", sent.firing().size())
          .addKeyValue("resolved", sent.resolved().size())
          .log("Shadow mode: notification recorded, not sent");
    }
    if (modes.isStandby()) {
      // A peer joined while this thread was waiting for Alertmanager.
      return new SendResult.Retryable(
          Duration.ZERO, SendResult.FailureReason.OTHER, "shadow mode: left to a paging member");
    }
    var data = new HashMap<>(notification.receiverData());
    data.put(NotificationLog.ONLY_RECORDED, Instant.now().toString());
    return new SendResult.Delivered(data, "shadow mode: recorded, not sent");
  }

  /// An alert that Alertmanager has and routes alike may have been sent before copies began to
  /// arrive, and a receiver may lack the webhook.
  private boolean mayBeUnsent(Notification notification, Observation observation) {
    if (observation.firing() == 0) {
      return false;
    }
    if (!observation.diagnosis().isEmpty()) {
      return true;
    }
    Optional<Instant> firstCopy =
        log.copiesFor(observation.receiver()).map(Observation::at).min(Comparator.naturalOrder());
    return firstCopy.isPresent()
        && notification.alerts().stream()
            .anyMatch(alert -> alert.startsAt().isAfter(firstCopy.get()));
  }

  /// A cause in Alertmanager comes before a deliberate difference.
  private String diagnose(SendRequest request, LogKey key) throws InterruptedException {
    OwnNotification own = loop.ask(() -> OwnNotification.of(request, key, pipeline)).join();
    String cause = diagnosis.find(own.shared(), request.notification().groupLabels());
    return cause.isEmpty() ? own.difference().map(Difference::text).orElse("") : cause;
  }

  /// Records a copy of one of Alertmanager's notifications. Blocks until it is durable.
  public void receive(GroupNotification copy) {
    Received received = loop.ask(() -> receiveOnLoop(copy)).join();
    if (modes.pause().isEmpty()) {
      Observation observation =
          diagnosis.areAllFiring(received.inhibitors()) ? received.ifForgotten() : received.plain();
      loop.ask(() -> log.add(observation)).thenCompose(written -> written).join();
    }
  }

  /// A copy, summarized in two ways. Alertmanager has forgotten the inhibitors only if they fire
  /// there too. Otherwise Tocsin has missed their resolution, and the page is really missing.
  private record Received(Observation plain, Observation ifForgotten, Set<Labels> inhibitors) {}

  private Received receiveOnLoop(GroupNotification copy) {
    var local = new LocalDiagnosis(pipeline, reach.get(), copy, loop.now());
    // A paging peer also calls the webhook, which proves nothing about its other integrations.
    if (copy.truncated() == 0 && !modes.isStandby()) {
      local
          .integrations()
          .forEach(
              each -> sentByAlertmanager.accept(each.key(copy.groupKey(), copy.receiver()), copy));
    }
    Observation plain = local.observe(Set.of());
    Map<Labels, Labels> inhibitors =
        local.forgettableInhibitors(plain.hasCause() && repeatsMistake(plain));
    return new Received(
        plain,
        inhibitors.isEmpty() ? plain : local.observe(inhibitors.keySet()),
        Set.copyOf(inhibitors.values()));
  }

  private boolean repeatsMistake(Observation copy) {
    return log.copiesFor(copy.receiver())
        .filter(each -> each.groupKey().equals(copy.groupKey()))
        .max(Comparator.comparing(Observation::at))
        .filter(last -> Difference.of(last).isPresent() && last.example().equals(copy.example()))
        .filter(last -> last.firing() == copy.firing() + copy.resolved())
        .isPresent();
  }

  /// Why Alertmanager cannot be followed, if it cannot.
  public Optional<String> problem() {
    return follower.error().map(error -> "Shadow mode cannot follow Alertmanager: " + error);
  }

  public ShadowReport report(ReportQuery query) {
    List<Observation> all = loop.ask(log::all).join();
    var warnings = new ArrayList<String>();
    problem().ifPresent(warnings::add);
    modes.pause().ifPresent(warnings::add);
    if (all.stream().noneMatch(Observation::fromAlertmanager)) {
      warnings.add(
          "No copies have arrived from Alertmanager. Give each of its receivers a webhook"
              + " to /api/tocsin/v1/shadow/webhook");
    }
    if (all.size() >= ObservationLog.MAX_ENTRIES) {
      warnings.add("The report is full; new notifications are left out until old ones expire");
    }
    Instant now = Instant.now();
    return new ShadowReport(
        warnings,
        GroupComparison.compare(all, query.tolerance(), now).stream()
            .filter(row -> row.notification().at().isAfter(now.minus(query.since())))
            .toList());
  }

  @Override
  public void close() {
    poller.interrupt();
  }
}
