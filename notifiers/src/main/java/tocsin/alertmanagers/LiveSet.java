package tocsin.alertmanagers;

import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alertmanagers.Discovery.TargetGroup;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.net.WebUrl;

/// Refreshes the targets of one set and keeps a queue for each. Confined to the event loop.
final class LiveSet {
  private static final Logger LOG = LoggerFactory.getLogger(LiveSet.class);

  /// Targets beyond this number are ignored, and an error is logged.
  static final int MAX_TARGETS = 1_000;

  private final Alertmanagers.Ready ready;
  private final Dependencies dependencies;
  private final Runnable changed;
  private final List<List<TargetGroup>> found = new ArrayList<>();
  private final Map<URI, AlertmanagerQueue> queues = new LinkedHashMap<>();
  private final List<AlertmanagerQueue> draining = new ArrayList<>();
  private Targets targets = Targets.NONE;
  private boolean left;

  /// The set's executors and queue factory.
  record Dependencies(
      EventLoop loop, Executor io, Function<AlertmanagerQueue.Address, AlertmanagerQueue> queues) {}

  LiveSet(Alertmanagers.Ready ready, Dependencies dependencies, Runnable changed) {
    this.ready = ready;
    this.dependencies = dependencies;
    this.changed = changed;
    ready.finders().forEach(_ -> found.add(List.of()));
  }

  Alertmanagers.Ready ready() {
    return ready;
  }

  void start() {
    for (int i = 0; i < found.size(); i++) {
      refresh(i);
    }
  }

  private void refresh(int index) {
    if (left) {
      return;
    }
    dependencies
        .io()
        .execute(() -> {
          List<TargetGroup> groups;
          try {
            groups = ready.finders().get(index).find();
          } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return;
          } catch (IOException | RuntimeException e) {
            LOG.atError()
                .addKeyValue("err", String.valueOf(e))
                .log("Alertmanager discovery failed; keeping the previous targets");
            onLoop(() -> scheduleRefresh(index));
            return;
          }
          onLoop(() -> {
            found.set(index, groups);
            update();
            scheduleRefresh(index);
          });
        });
  }

  private void onLoop(Runnable task) {
    try {
      dependencies.loop().execute(task);
    } catch (RejectedExecutionException e) {
      LOG.atDebug()
          .addKeyValue("err", e)
          .log("Discovery result discarded: the event loop is unavailable");
    }
  }

  private void scheduleRefresh(int index) {
    Discovery discovery = ready.set().discoveries().get(index);
    if (discovery.refresh().isPositive()) {
      dependencies.loop().after(discovery.refresh(), () -> refresh(index));
    }
  }

  private void update() {
    if (left) {
      return;
    }
    targets = Targets.of(ready.set(), found.stream().flatMap(List::stream).toList());
    targets
        .errors()
        .forEach(
            error -> LOG.atError().addKeyValue("err", error).log("Invalid Alertmanager target"));
    if (targets.active().size() > MAX_TARGETS) {
      LOG.atError()
          .addKeyValue("found", targets.active().size())
          .addKeyValue("used", MAX_TARGETS)
          .log("Too many Alertmanagers; ignoring those over the limit");
    }
    List<URI> used = targets.active().stream().limit(MAX_TARGETS).toList();
    for (URI url : List.copyOf(queues.keySet())) {
      if (!used.contains(url)) {
        draining.add(queues.remove(url));
      }
    }
    for (URI url : used) {
      queues.computeIfAbsent(
          url,
          _ ->
              dependencies
                  .queues()
                  .apply(
                      new AlertmanagerQueue.Address(
                          url,
                          WebUrl.withoutLogin(url).toString(),
                          ready.set().endpoint().timeout(),
                          ready.post())));
    }
    changed.run();
  }

  void send(Optional<Scope> tenant, List<SentAlert> alerts) {
    if (!alerts.isEmpty()) {
      List.copyOf(queues.values()).forEach(queue -> queue.add(tenant, alerts));
    }
  }

  Set<URI> active() {
    return queues.keySet();
  }

  Set<URI> dropped() {
    return targets.dropped();
  }

  Stream<AlertmanagerQueue> queues() {
    return Stream.concat(queues.values().stream(), draining.stream());
  }

  void forgetIdle() {
    draining.removeIf(AlertmanagerQueue::isIdle);
  }

  /// Stops discovery.
  ///
  /// @param drains whether queued alerts are still sent
  void leave(boolean drains) {
    left = true;
    draining.addAll(queues.values());
    queues.clear();
    if (!drains) {
      draining.forEach(AlertmanagerQueue::drop);
    }
  }

  boolean hasLeft() {
    forgetIdle();
    return left && draining.isEmpty();
  }
}
