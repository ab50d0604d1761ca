package tocsin.alertmanagers;

import com.google.common.collect.Sets;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alertmanagers.Discovery.TargetGroup;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.net.WebUrl;

/// Refreshes the targets of one set and keeps a queue for each. A target that only peers have found
/// gets a queue too, whose batches a peer posts. Confined to the event loop.
final class LiveSet {
  private static final Logger LOG = LoggerFactory.getLogger(LiveSet.class);

  /// Targets beyond this number are ignored, and an error is logged.
  static final int MAX_TARGETS = 1_000;

  private static final AlertPost UNDISCOVERED =
      (_, _, _) -> {
        throw new IOException("only peers have discovered this Alertmanager");
      };

  private final Alertmanagers.Ready ready;
  private final Dependencies dependencies;
  private final Runnable changed;
  private final List<List<TargetGroup>> found = new ArrayList<>();
  private final Map<URI, AlertmanagerQueue> queues = new LinkedHashMap<>();
  private final List<AlertmanagerQueue> draining = new ArrayList<>();
  private final Map<URI, AlertmanagerQueue> ofPeers = new HashMap<>();

  /// The targets that this member has found, while it or a peer still lists them. A peer that is
  /// slower to notice a removal must not bring one back.
  private final Set<URI> seen = new HashSet<>();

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
      queues.computeIfAbsent(url, _ -> queue(url, ready.post()));
      seen.add(WebUrl.withoutLogin(url));
    }
    drainOfPeers(seen::contains);
    changed.run();
  }

  private AlertmanagerQueue queue(URI url, AlertPost post) {
    String shown = WebUrl.withoutLogin(url).toString();
    return dependencies
        .queues()
        .apply(new AlertmanagerQueue.Address(url, shown, ready.set().endpoint().timeout(), post));
  }

  /// Whether members can find different targets.
  boolean isDynamic() {
    return ready.set().discoveries().stream().anyMatch(each -> each.refresh().isPositive());
  }

  /// The targets that this member has found itself, without credentials.
  List<URI> own() {
    return queues.keySet().stream().map(WebUrl::withoutLogin).toList();
  }

  /// Follows the targets that peers have found. This member sends its credentials to none of them.
  void useTargetsOfPeers(Set<URI> theirs) {
    if (left) {
      return;
    }
    seen.retainAll(theirs);
    seen.addAll(own());
    drainOfPeers(url -> !theirs.contains(url));
    for (URI url : theirs) {
      if (!seen.contains(url) && ofPeers.size() < MAX_TARGETS) {
        ofPeers.computeIfAbsent(url, _ -> queue(url, UNDISCOVERED));
      }
    }
    changed.run();
  }

  private void drainOfPeers(Predicate<URI> which) {
    for (URI url : ofPeers.keySet().stream().filter(which).toList()) {
      draining.add(ofPeers.remove(url));
    }
  }

  private Stream<AlertmanagerQueue> inUse() {
    return Stream.concat(queues.values().stream(), ofPeers.values().stream());
  }

  void send(Optional<Scope> tenant, List<SentAlert> alerts) {
    if (!alerts.isEmpty()) {
      inUse().toList().forEach(queue -> queue.add(tenant, alerts));
    }
  }

  Set<URI> active() {
    return Sets.union(queues.keySet(), ofPeers.keySet());
  }

  Set<URI> dropped() {
    return targets.dropped();
  }

  Stream<AlertmanagerQueue> queues() {
    return Stream.concat(inUse(), draining.stream());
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
    drainOfPeers(_ -> true);
    if (!drains) {
      draining.forEach(AlertmanagerQueue::drop);
    }
  }

  boolean hasLeft() {
    forgetIdle();
    return left && draining.isEmpty();
  }
}
