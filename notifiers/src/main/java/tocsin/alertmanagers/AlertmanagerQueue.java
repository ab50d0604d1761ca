package tocsin.alertmanagers;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;

/// Queues alerts for one Alertmanager, with one request in flight for each tenant. Rules resend
/// active alerts, so a request that fails here and on the peers is not retried. A full queue drops
/// the oldest alerts of the tenant that has most. Confined to the event loop.
final class AlertmanagerQueue {
  private static final Logger LOG = LoggerFactory.getLogger(AlertmanagerQueue.class);

  private final Address address;
  private final Dependencies dependencies;
  private final AlertmanagerSender sender;
  private final Runnable whenIdle;
  private final Map<Optional<Scope>, ArrayDeque<SentAlert>> waiting = new HashMap<>();
  private final Set<Optional<Scope>> sending = new HashSet<>();
  private int length;

  /// The target Alertmanager.
  ///
  /// @param shown the URL without credentials
  record Address(URI url, String shown, Duration timeout, AlertPost post) {}

  /// The queue's executors, limits and metrics.
  record Dependencies(
      EventLoop loop,
      Executor io,
      Alertmanagers.Limits limits,
      AlertmanagersMetrics.TargetMetrics metrics,
      Consumer<String> failures,
      Supplier<PeerRelay> relay) {}

  AlertmanagerQueue(Address address, Dependencies dependencies, Runnable whenIdle) {
    this.address = address;
    this.dependencies = dependencies;
    this.sender = new AlertmanagerSender(address, dependencies);
    this.whenIdle = whenIdle;
  }

  Address address() {
    return address;
  }

  void add(Optional<Scope> tenant, List<SentAlert> alerts) {
    waiting.computeIfAbsent(tenant, _ -> new ArrayDeque<>()).addAll(alerts);
    length += alerts.size();
    int lost = Math.max(0, length - dependencies.limits().queueCapacity());
    for (int i = 0; i < lost; i++) {
      Collections.max(waiting.values(), Comparator.comparingInt(ArrayDeque::size)).removeFirst();
    }
    length -= lost;
    if (lost > 0) {
      dependencies.metrics().dropped().inc(lost);
      LOG.atWarn()
          .addKeyValue("alertmanager", address.shown())
          .addKeyValue("dropped", lost)
          .log("Alert notification queue full, dropping alerts");
      report("its queue is full");
    }
    send(tenant);
  }

  boolean isIdle() {
    return sending.isEmpty() && length == 0;
  }

  /// Drops all queued alerts.
  void drop() {
    dependencies.metrics().dropped().inc(length);
    waiting.clear();
    length = 0;
    dependencies.metrics().length().set(0);
  }

  private void send(Optional<Scope> tenant) {
    dependencies.metrics().length().set(length);
    if (isIdle()) {
      whenIdle.run();
    }
    if (sending.contains(tenant)) {
      return;
    }
    ArrayDeque<SentAlert> own = waiting.get(tenant);
    if (own == null || own.isEmpty()) {
      waiting.remove(tenant);
      return;
    }
    var batch = new ArrayList<SentAlert>();
    while (!own.isEmpty() && batch.size() < dependencies.limits().batchSize()) {
      batch.add(own.removeFirst());
    }
    length -= batch.size();
    dependencies.metrics().length().set(length);
    sending.add(tenant);
    var _ =
        CompletableFuture.supplyAsync(
                () -> new PeerRelay.Post(address.shown(), tenant, SentAlert.body(batch)),
                dependencies.io())
            .thenCompose(sender::send)
            .exceptionally(e -> new AlertmanagerSender.Outcome(String.valueOf(e), false, 0))
            .thenAccept(outcome -> onLoop(() -> sent(tenant, batch.size(), outcome)));
  }

  private void onLoop(Runnable task) {
    try {
      dependencies.loop().execute(task);
    } catch (RejectedExecutionException e) {
      LOG.atDebug()
          .addKeyValue("err", e)
          .log("Send result discarded: the event loop is unavailable");
    }
  }

  /// Makes a post for a peer, beside this member's own.
  CompletableFuture<Boolean> postForPeer(PeerRelay.Post post) {
    return sender.sendDirectly(post);
  }

  private void sent(Optional<Scope> tenant, int alerts, AlertmanagerSender.Outcome outcome) {
    sending.remove(tenant);
    dependencies.metrics().took(outcome.seconds());
    if (!outcome.failure().isEmpty()) {
      dependencies.metrics().errors().inc(alerts);
      LOG.atLevel(outcome.delivered() ? Level.WARN : Level.ERROR)
          .addKeyValue("alertmanager", address.shown())
          .addKeyValue("alerts", alerts)
          .addKeyValue("err", outcome.failure())
          .log(
              outcome.delivered()
                  ? "Error sending alerts; a peer has sent them"
                  : "Error sending alerts");
    }
    if (outcome.delivered()) {
      dependencies.metrics().sent().inc(alerts);
    } else {
      dependencies.metrics().dropped().inc(alerts);
      report(outcome.failure());
    }
    send(tenant);
  }

  private void report(String cause) {
    dependencies.failures().accept("sending alerts to " + address.shown() + " failed: " + cause);
  }
}
