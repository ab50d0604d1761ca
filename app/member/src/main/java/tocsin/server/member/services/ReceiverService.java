package tocsin.server.member.services;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tocsin.labels.Scope;
import tocsin.notify.Destination;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.IntegrationId;
import tocsin.server.member.Member;
import tocsin.server.member.alerts.PipelinePart;

/// The receivers of a scope, their health and their tests. [VisibleRouting] decides which those
/// are.
public final class ReceiverService {
  private final PipelinePart part;
  private final TeamRouting routing;
  private final OutboxService outbox;
  private final HistoryPart history;
  private final ReceiverTests tests;

  /// The result of a test notification.
  public record Tested(IntegrationId place, SendResult delivery, Duration took) {}

  ReceiverService(Member member, TeamRouting routing, OutboxService outbox, HistoryPart history) {
    this.part = member.pipeline();
    this.routing = routing;
    this.outbox = outbox;
    this.history = history;
    this.tests = new ReceiverTests(part, member.environment());
  }

  public Instant now() {
    return part.loop().now();
  }

  /// Whom the receivers reach. It is not confined to a scope.
  public ReceiverGraph reach() {
    return part.reach();
  }

  /// The receivers that the scope's alerts can be routed to, including those that it shares, in
  /// file order.
  public List<Receiver> list(Optional<Scope> scope) {
    return routing.filter(scope, all(), (visible, each) -> visible.lists(each.name()));
  }

  /// The names of those in [#list].
  public List<String> names(Optional<Scope> scope) {
    return list(scope).stream().map(Receiver::name).toList();
  }

  /// The receivers whose health and outbox the scope sees.
  public List<Receiver> monitored(Optional<Scope> scope) {
    return routing.filter(scope, all(), (visible, each) -> visible.monitors(each.name()));
  }

  /// Whether the scope may test a receiver, and see its steps and messages.
  public boolean owns(Optional<Scope> scope, String receiver) {
    return routing.allows(scope, visible -> visible.owns(receiver));
  }

  /// The integrations of the monitored receivers, in file order.
  public List<ReceiverHealth.Line> health(Optional<Scope> scope) throws InterruptedException {
    return ReceiverHealth.of(monitored(scope), outbox.entries(scope), destinations(), now());
  }

  private List<Destination> destinations() throws InterruptedException {
    Map<IntegrationId, Long> failedAttempts =
        outbox.entries(Optional.empty()).stream()
            .collect(
                Collectors.groupingBy(
                    entry -> IntegrationId.of(entry.key()),
                    Collectors.summingLong(entry -> entry.outboxEntry().attempts())));
    return part.read(pipeline -> pipeline.notifications().destinations()).stream()
        .map(local ->
            history.withClusterHealth(local, failedAttempts.getOrDefault(local.place(), 0L)))
        .toList();
  }

  /// Sends a test message to every integration of a receiver; empty when there is no such receiver.
  public Optional<List<Tested>> test(Optional<Scope> scope, String name)
      throws InterruptedException {
    Optional<Receiver> receiver =
        list(scope).stream().filter(each -> each.name().equals(name)).findFirst();
    if (receiver.isEmpty()) {
      return Optional.empty();
    }
    if (!owns(scope, name)) {
      throw new OutsideScopeException("this receiver belongs to the server's configuration");
    }
    return Optional.of(tests.test(receiver.get()));
  }

  private List<Receiver> all() {
    return part.config().pipeline().receivers();
  }
}
