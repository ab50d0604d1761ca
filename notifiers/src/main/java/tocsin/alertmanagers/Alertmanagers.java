package tocsin.alertmanagers;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.stream.Stream;
import tocsin.alert.Alert;
import tocsin.cluster.PeerChannel;
import tocsin.http.HttpSender;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.labels.TenantHeader;
import tocsin.loop.EventLoop;
import tocsin.net.WebUrl;
import tocsin.relabel.RelabelRule;

/// Sends alerts from rules to every discovered Alertmanager. Each has its own queue, so a slow one
/// does not delay the others. State changes only on the event loop.
public final class Alertmanagers {
  /// The mesh capability of members that post alerts for their peers.
  public static final String RELAY_CAPABILITY = "alertmanager-relay";

  /// How often peers are asked for their targets. Higher delays alerts from a member whose own
  /// discovery fails; lower costs messages.
  private static final Duration COMPARE_INTERVAL = Duration.ofSeconds(5);

  private final EventLoop loop;
  private volatile PeerRelay relay = PeerRelay.NONE;
  private volatile Consumer<String> failures = _ -> {};
  private final Executor io;
  private final Limits limits;
  private final AlertmanagersMetrics metrics;
  private final MissedIncidents missed;
  private List<RelabelRule> relabel = List.of();
  private List<LiveSet> sets = List.of();
  private final List<LiveSet> leaving = new ArrayList<>();
  private volatile String tenantLabel = "tenant";
  private boolean stopping;
  private final CompletableFuture<Void> stopped = new CompletableFuture<>();

  /// Queue limits.
  ///
  /// @param queueCapacity alerts for each Alertmanager; the oldest are dropped beyond it
  /// @param batchSize alerts in one request
  /// @param drains whether queued alerts are sent at shutdown
  public record Limits(int queueCapacity, int batchSize, boolean drains) {
    /// Prometheus's defaults.
    public static final Limits DEFAULT = new Limits(10_000, 256, true);
  }

  /// A set with its sender and discovery clients.
  ///
  /// @param finders one for each discovery configuration, in order
  public record Ready(AlertmanagerSet set, AlertPost post, List<Finder> finders) {
    /// Copies the list.
    public Ready {
      finders = List.copyOf(finders);
    }

    /// Connects a set to the network.
    ///
    /// @throws IllegalArgumentException if the TLS files are invalid
    public static Ready over(Network network, AlertmanagerSet set) {
      var sender = new HttpSender(set.http(), network);
      return new Ready(
          set,
          new AlertPost() {
            @Override
            public int send(URI url, byte[] body, Duration timeout)
                throws IOException, InterruptedException {
              return sender.send(HttpSender.Request.json(url, body, timeout)).status();
            }

            @Override
            public int sendFor(Scope tenant, URI url, byte[] body, Duration timeout)
                throws IOException, InterruptedException {
              return sender
                  .send(
                      new HttpSender.Request(
                          "POST",
                          url,
                          body,
                          TenantHeader.addTo(HttpSender.json(), tenant),
                          timeout))
                  .status();
            }
          },
          set.discoveries().stream().map(each -> Finders.of(each, network)).toList());
    }
  }

  /// The URLs of discovered Alertmanagers, without credentials.
  ///
  /// @param dropped targets removed by relabelling
  public record View(List<String> active, List<String> dropped) {
    /// Copies the lists.
    public View {
      active = List.copyOf(active);
      dropped = List.copyOf(dropped);
    }
  }

  /// Creates a sender that has no targets until [#use] is called.
  public Alertmanagers(EventLoop loop, Executor io, Limits limits, AlertmanagersMetrics metrics) {
    this.loop = loop;
    this.io = io;
    this.limits = limits;
    this.metrics = metrics;
    this.missed = new MissedIncidents(loop, limits.queueCapacity(), metrics, this::enqueue);
    metrics.capacity(limits.queueCapacity());
  }

  /// Sets a listener for the reasons that alerts were not sent. It is called on the event loop.
  public void onFailure(Consumer<String> listener) {
    failures = listener;
  }

  /// From now on, a batch that this member cannot post is passed to its peers, and theirs are
  /// posted here. Thread-safe.
  public void relayThrough(PeerChannel peers) {
    relay =
        PeerRelay.over(
            peers,
            post ->
                CompletableFuture.completedFuture(post).thenComposeAsync(this::postForPeer, loop),
            name -> loop.ask(() -> discovered(name)));
  }

  /// Names a set for peers. During a rollout, another set may have its position there.
  private String nameOf(LiveSet set) {
    return sets.indexOf(set)
        + set.ready().set().discoveries().stream().map(Discovery::source).toList().toString();
  }

  private List<String> discovered(String name) {
    return sets.stream()
        .filter(set -> nameOf(set).equals(name))
        .flatMap(set -> set.own().stream())
        .map(URI::toString)
        .toList();
  }

  private void compareWithPeers(LiveSet set) {
    if (sets.contains(set)) {
      var _ = relay.discovered(nameOf(set)).thenAcceptAsync(set::useTargetsOfPeers, loop);
      loop.after(COMPARE_INTERVAL, () -> compareWithPeers(set));
    }
  }

  private CompletableFuture<Boolean> postForPeer(PeerRelay.Post post) {
    return sets.stream()
        .flatMap(LiveSet::queues)
        .filter(queue -> queue.address().shown().equals(post.target()))
        .findFirst()
        .map(queue -> queue.postForPeer(post))
        .orElseGet(() -> CompletableFuture.completedFuture(false));
  }

  /// Sets the label that names an alert's tenant in multi-tenant sets. Thread-safe.
  public void useTenantLabel(String label) {
    tenantLabel = Scope.checkLabel(label);
  }

  /// Applies a configuration. Unchanged sets keep their queues. Thread-safe.
  ///
  /// @param forAll relabelling applied to every alert first
  public void use(List<RelabelRule> forAll, List<Ready> ready) {
    loop.execute(() -> {
      relabel = forAll;
      var kept = new ArrayList<LiveSet>();
      for (Ready each : ready) {
        Optional<LiveSet> known =
            sets.stream()
                .filter(live -> live.ready().set().equals(each.set()))
                .filter(live -> !kept.contains(live))
                .findFirst();
        kept.add(known.orElseGet(() -> opened(each)));
      }
      sets.stream().filter(live -> !kept.contains(live)).forEach(this::leave);
      sets = List.copyOf(kept);
      count();
    });
  }

  private LiveSet opened(Ready ready) {
    var live = new LiveSet(ready, new LiveSet.Dependencies(loop, io, this::queue), this::count);
    live.start();
    if (live.isDynamic()) {
      loop.after(COMPARE_INTERVAL, () -> compareWithPeers(live));
    }
    return live;
  }

  private AlertmanagerQueue queue(AlertmanagerQueue.Address address) {
    return new AlertmanagerQueue(
        address,
        new AlertmanagerQueue.Dependencies(
            loop,
            io,
            limits,
            metrics.of(address.shown()),
            text -> failures.accept(text),
            () -> relay),
        this::idle);
  }

  private void leave(LiveSet live) {
    leaving.add(live);
    live.leave(limits.drains());
  }

  private void count() {
    metrics.discovered(sets.stream().mapToInt(set -> set.active().size()).sum());
    idle();
  }

  /// Removes retired queues that have drained, and completes a shutdown when none remain.
  private void idle() {
    List<String> before = shown(Stream.concat(leaving.stream(), sets.stream()));
    leaving.removeIf(LiveSet::hasLeft);
    sets.forEach(LiveSet::forgetIdle);
    List<String> now = shown(Stream.concat(leaving.stream(), sets.stream()));
    before.stream().filter(each -> !now.contains(each)).forEach(metrics::forget);
    if (stopping && leaving.isEmpty()) {
      stopped.complete(null);
    }
  }

  private static List<String> shown(Stream<LiveSet> live) {
    return live.flatMap(LiveSet::queues).map(queue -> queue.address().shown()).toList();
  }

  /// Queues alerts. Thread-safe.
  ///
  /// @param external labels added to alerts that lack them
  /// @throws java.util.concurrent.RejectedExecutionException if the event loop is full
  public void send(List<Alert> alerts, Labels external) {
    loop.execute(() -> enqueue(missed.intercept(labelled(alerts, external))));
  }

  /// Queues incidents that have already ended. Each is sent as firing, and later as resolved.
  /// Thread-safe.
  ///
  /// @param external labels added to alerts that lack them
  public void sendMissed(List<Alert> incidents, Labels external) {
    loop.executeUnbounded(() -> enqueue(missed.add(labelled(incidents, external))));
  }

  /// Empty if there is nowhere to send to.
  private List<SentAlert> labelled(List<Alert> alerts, Labels external) {
    if (stopping || sets.isEmpty()) {
      return List.of();
    }
    return relabelled(
        alerts.stream().map(alert -> new SentAlert(full(alert, external), alert)).toList(),
        relabel);
  }

  private void enqueue(List<SentAlert> alerts) {
    if (!alerts.isEmpty()) {
      if (sets.stream().allMatch(set -> set.active().isEmpty())) {
        failures.accept("alerts were not sent, because no external Alertmanager was found");
      }
      sets.forEach(set -> send(set, relabelled(alerts, set.ready().set().alertRelabel())));
    }
  }

  /// The tenant is the one that the rule's alert names, whatever relabelling made of it.
  private void send(LiveSet set, List<SentAlert> alerts) {
    if (!set.ready().set().multiTenant()) {
      set.send(Optional.empty(), alerts);
      return;
    }
    String label = tenantLabel;
    var byTenant = new LinkedHashMap<Optional<Scope>, List<SentAlert>>();
    for (SentAlert each : alerts) {
      byTenant
          .computeIfAbsent(
              each.alert().labels().find(label).map(team -> Scope.of(label, team)),
              _ -> new ArrayList<>())
          .add(new SentAlert(each.labels().without(List.of(label)), each.alert()));
    }
    byTenant.forEach(set::send);
  }

  /// An alert's labels with the missing external labels added.
  public static Labels full(Alert alert, Labels external) {
    var labels = external.toBuilder();
    alert.labels().forEachLabel(labels::set);
    return labels.build();
  }

  private static List<SentAlert> relabelled(List<SentAlert> alerts, List<RelabelRule> rules) {
    if (rules.isEmpty()) {
      return alerts;
    }
    var kept = new ArrayList<SentAlert>();
    for (SentAlert each : alerts) {
      RelabelRule.apply(rules, each.labels())
          .filter(labels -> !labels.isEmpty())
          .ifPresent(labels -> kept.add(new SentAlert(labels, each.alert())));
    }
    return kept;
  }

  /// The current targets. Thread-safe.
  public CompletableFuture<View> view() {
    return loop.ask(() ->
        new View(
            unique(sets.stream().flatMap(set -> set.active().stream())),
            unique(sets.stream().flatMap(set -> set.dropped().stream()))));
  }

  private static List<String> unique(Stream<URI> urls) {
    var shown = new TreeMap<String, URI>();
    urls.forEach(url -> shown.put(WebUrl.withoutLogin(url).toString(), url));
    return List.copyOf(shown.keySet());
  }

  /// Stops accepting alerts, and completes when the queues are drained or dropped. Thread-safe.
  public CompletableFuture<Void> stop() {
    loop.execute(() -> {
      enqueue(missed.drain());
      stopping = true;
      sets.forEach(this::leave);
      sets = List.of();
      idle();
    });
    return stopped;
  }
}
