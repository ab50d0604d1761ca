package tocsin.pipeline;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.alerts.AlertStore;
import tocsin.alerts.LabelSummary;
import tocsin.dispatch.Dispatcher;
import tocsin.inhibit.Cycle;
import tocsin.inhibit.Inhibitor;
import tocsin.labels.Fingerprint;
import tocsin.labels.FingerprintMap;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.loop.EventLoop;
import tocsin.notify.Receiver;
import tocsin.routing.Route;
import tocsin.silence.Silence;
import tocsin.silence.Silences;

/// Read-only views of the pipeline. Confined to its loop.
///
/// Listing 100,000 alerts at once would delay ingestion, so large listings take two steps. The
/// caller first gets the immutable alerts, to sort and filter off the loop, and then asks for their
/// status in batches.
public final class Views {
  private final EventLoop loop;
  private final Dependencies dependencies;
  private final Supplier<Current> current;
  private final FingerprintMap<List<String>> receivers = new FingerprintMap<>();
  private final Map<List<String>, List<String>> equals = new HashMap<>();

  /// The state that is viewed.
  record Dependencies(
      AlertStore alerts, Silences silences, Dispatcher dispatcher, CurrentMutes mutes) {}

  /// The objects built from the current configuration.
  record Current(PipelineConfig config, Inhibitor inhibitor, TimeIntervalMuting calendar) {}

  /// A group, before it is known what mutes its alerts.
  ///
  /// @param mutedBy the intervals that mute it now
  public record GroupStand(Dispatcher.Snapshot group, List<String> mutedBy) {
    /// The same with other alerts.
    public GroupStand with(List<Alert> alerts) {
      return new GroupStand(
          new Dispatcher.Snapshot(
              group.key(), group.route(), group.labels(), alerts, group.state()),
          mutedBy);
    }
  }

  Views(EventLoop loop, Dependencies dependencies, Supplier<Current> current) {
    this.loop = loop;
    this.dependencies = dependencies;
    this.current = current;
  }

  /// The firing alerts.
  public List<Alert> firing() {
    Instant now = loop.now();
    return dependencies.alerts().select(tracked -> !tracked.alert().isResolved(now));
  }

  /// All stored alerts, including resolved ones.
  public List<Alert> all() {
    return candidates(List.of());
  }

  /// A superset of the stored alerts that satisfy the matchers.
  public List<Alert> candidates(List<Matcher> matchers) {
    return dependencies.alerts().select(LabelSummary.mayMatch(matchers));
  }

  /// Selects the alerts that are routed to one of these receivers.
  public List<Alert> receivedBy(List<Alert> alerts, Set<String> wanted) {
    var answers = new IdentityHashMap<List<String>, Boolean>();
    var found = new ArrayList<Alert>();
    for (Alert alert : alerts) {
      boolean isFound =
          answers.computeIfAbsent(
              receivers(alert), names -> names.stream().anyMatch(wanted::contains));
      if (isFound) {
        found.add(alert);
      }
    }
    return found;
  }

  /// Selects alerts by state, and adds their status and receivers.
  public List<AlertView> of(List<Alert> alerts, StateFilter wanted) {
    Instant now = loop.now();
    var views = new ArrayList<AlertView>(alerts.size());
    for (Alert alert : alerts) {
      AlertStatus status = status(alert, List.of(), wanted, now);
      if (status != null) {
        views.add(new AlertView(alert, status, receivers(alert)));
      }
    }
    return views;
  }

  /// The matching firing alerts, sorted by fingerprint.
  public List<AlertView> alerts(Predicate<Labels> wanted) {
    return of(
        firing().stream()
            .filter(alert -> wanted.test(alert.labels()))
            .sorted(Comparator.comparing(Alert::fingerprint))
            .toList(),
        StateFilter.ALL);
  }

  /// An alert, firing or resolved.
  public Optional<AlertView> alert(Fingerprint id) {
    return Optional.ofNullable(dependencies.alerts().get(id)).map(this::view);
  }

  private AlertView view(Alert alert) {
    return of(List.of(alert), StateFilter.ALL).getFirst();
  }

  /// The receivers of an alert. The result is cached, and equal lists are shared.
  private List<String> receivers(Alert alert) {
    List<String> known = receivers.get(alert.labels().fingerprintBits());
    if (known != null) {
      return known;
    }
    PipelineConfig config = current.get().config();
    List<String> found =
        config.route().match(alert.labels()).stream().map(Route::receiver).toList();
    List<String> shared = equals.computeIfAbsent(found, same -> same);
    receivers.put(alert.labels().fingerprintBits(), shared);
    return shared;
  }

  /// Clears the caches after a reload.
  void reloaded() {
    receivers.clear();
    equals.clear();
  }

  void forget(Alert alert) {
    receivers.remove(alert.labels().fingerprintBits());
  }

  /// The status of an alert, or null as soon as the filter excludes it.
  private @Nullable AlertStatus status(
      Alert alert, List<String> mutedBy, StateFilter wanted, Instant now) {
    if (!mutedBy.isEmpty() && !wanted.muted()) {
      return null;
    }
    List<String> silencedBy = dependencies.silences().muting(alert.labels(), now);
    boolean isMuted = !silencedBy.isEmpty() || !mutedBy.isEmpty();
    if ((!silencedBy.isEmpty() && !wanted.silenced())
        || (!isMuted && !wanted.active() && !wanted.inhibited())) {
      return null;
    }
    Optional<Fingerprint> source = current.get().inhibitor().muting(alert.labels(), now);
    if (source.isPresent() ? !wanted.inhibited() : !isMuted && !wanted.active()) {
      return null;
    }
    return AlertStatus.of(silencedBy, source.map(List::of).orElse(List.of()), mutedBy);
  }

  /// The groups of the matching receivers.
  public List<GroupStand> groups(Predicate<Receiver> wanted) {
    return groups(wanted, List.of());
  }

  /// The groups of the matching receivers, each with only the [#candidates] for the matchers.
  public List<GroupStand> groups(Predicate<Receiver> wanted, List<Matcher> matchers) {
    Instant now = loop.now();
    Current rules = current.get();
    Set<String> passing =
        rules.config().receivers().stream()
            .filter(wanted)
            .map(Receiver::name)
            .collect(Collectors.toSet());
    return dependencies.dispatcher().groups(LabelSummary.mayMatch(matchers)).stream()
        .filter(group -> passing.contains(group.route().receiver()))
        .map(group -> new GroupStand(group, rules.calendar().mutedBy(group.route(), now)))
        .toList();
  }

  /// A group with those of its alerts that are wanted.
  ///
  /// @param receivers of all groups that hold an alert, by its fingerprint's bits
  public GroupView of(
      GroupStand listed, FingerprintMap<List<String>> receivers, StateFilter wanted) {
    Instant now = loop.now();
    Dispatcher.Snapshot group = listed.group();
    var views = new ArrayList<AlertView>(group.alerts().size());
    for (Alert alert : group.alerts()) {
      AlertStatus status = status(alert, listed.mutedBy(), wanted, now);
      List<String> holders = receivers.get(alert.labels().fingerprintBits());
      if (status != null) {
        views.add(new AlertView(alert, status, holders == null ? List.of() : holders));
      }
    }
    return new GroupView(
        group.key(),
        group.route().id(),
        group.labels(),
        Labels.of(group.route().labels()),
        group.route().receiver(),
        views,
        group.state().nextFlush(),
        group.state().version());
  }

  /// The groups of the matching receivers, with their matching firing alerts.
  public List<GroupView> groups(Predicate<Labels> wanted, Predicate<Receiver> wantedReceivers) {
    Instant now = loop.now();
    List<GroupStand> stands = groups(wantedReceivers);
    FingerprintMap<List<String>> holders = holders(stands);
    return stands.stream()
        .map(listed ->
            listed.with(
                listed.group().alerts().stream()
                    .filter(alert -> !alert.isResolved(now))
                    .filter(alert -> wanted.test(alert.labels()))
                    .toList()))
        .map(listed -> of(listed, holders, StateFilter.ALL))
        .filter(group -> !group.alerts().isEmpty())
        .toList();
  }

  /// The receivers of the groups that hold an alert, sorted, by its fingerprint's bits.
  public static FingerprintMap<List<String>> holders(List<GroupStand> stands) {
    var holders = new FingerprintMap<List<String>>();
    Map<String, List<String>> single = new HashMap<>();
    for (GroupStand listed : stands) {
      String receiver = listed.group().route().receiver();
      List<String> alone = single.computeIfAbsent(receiver, List::of);
      for (Alert alert : listed.group().alerts()) {
        long bits = alert.labels().fingerprintBits();
        List<String> others = holders.get(bits);
        holders.put(bits, others == null ? alone : both(others, alone));
      }
    }
    return holders;
  }

  private static List<String> both(List<String> some, List<String> more) {
    var all = new ArrayList<>(some);
    all.addAll(more);
    all.sort(Labels.BYTE_ORDER);
    return List.copyOf(all);
  }

  /// The cycle from which an alert was chosen. It would be inhibited otherwise.
  public Optional<Cycle> chosenFrom(Labels alert) {
    return current.get().inhibitor().cycle(alert, loop.now()).filter(cycle -> cycle.exempts(alert));
  }

  /// Whether all routes of an alert lead to receivers that discard it.
  public boolean isDiscarded(Labels alert) {
    return dependencies.mutes().isDiscarded(alert);
  }

  /// Whether an alert is silenced or inhibited, or the routes of its group are all closed.
  ///
  /// @param receiver routes with equal matchers share a group key, whatever their receivers
  public boolean isMuted(Labels alert, String groupKey, String receiver) {
    Instant now = loop.now();
    if (dependencies.mutes().isSuppressed(alert, now)) {
      return true;
    }
    List<Route> routes =
        current.get().config().route().match(alert).stream()
            .filter(route -> route.receiver().equals(receiver))
            .filter(route ->
                route.possibleGroups(alert).stream()
                    .map(route::groupKey)
                    .anyMatch(groupKey::equals))
            .toList();
    return !routes.isEmpty()
        && routes.stream().noneMatch(route -> dependencies.mutes().isOpen(route, now));
  }

  /// Whether an earlier flush has removed a resolved alert from a group that goes on.
  public boolean hasLeft(Labels alert, String groupKey) {
    return dependencies.dispatcher().lacks(groupKey, alert.fingerprint());
  }

  /// Whether the last flush of a group was brought forward, because a mute had ended.
  public boolean followsMute(String groupKey) {
    return dependencies.dispatcher().followsMute(groupKey);
  }

  /// The number of these alerts that are silenced or inhibited.
  int muted(List<Alert> alerts) {
    Instant now = loop.now();
    int muted = 0;
    for (Alert alert : alerts) {
      muted += dependencies.mutes().isSuppressed(alert.labels(), now) ? 1 : 0;
    }
    return muted;
  }

  /// The number of silences in a state.
  int silences(Silence.State state) {
    return dependencies.silences().count(state);
  }
}
