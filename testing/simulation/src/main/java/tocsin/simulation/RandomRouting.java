package tocsin.simulation;

import java.time.Duration;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.notify.Integration;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.pipeline.PipelineConfig;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;
import tocsin.timeinterval.Range;
import tocsin.timeinterval.TimeInterval;

/// Random receivers, delivery policies and routing trees. A reload changes only the tree.
final class RandomRouting {
  static final int ALERT_NAMES = 4;
  static final Duration MAX_GROUP_INTERVAL = Duration.ofSeconds(6);
  private static final List<String> RECEIVERS = List.of("pager", "chat", "mail");
  private static final String DAY = "day";
  private static final String NEVER = "never";

  /// Outages raise this alert. The invariants are about the alerts that the scenario posts.
  private static final RouteSpec BUILT_IN =
      RouteSpec.to("null", Matcher.equal("alertname", "TocsinPagingFailed"));

  private final SplittableRandom random;
  private final List<Endpoint> endpoints = new ArrayList<>();
  private final Map<String, DeliveryPolicy> policies = new TreeMap<>();
  private final List<Route> editedTrees = new ArrayList<>();
  private Route tree;

  /// One integration of a receiver.
  record Endpoint(String receiver, int index, boolean sendResolved, boolean incidents) {}

  RandomRouting(SplittableRandom random) {
    this.random = random;
    boolean defaults = random.nextInt(4) == 0;
    for (String receiver : RECEIVERS) {
      for (int index = random.nextInt(4) == 0 ? 1 : 0; index >= 0; index--) {
        endpoints.add(new Endpoint(receiver, index, random.nextInt(4) > 0, random.nextInt(3) == 0));
      }
      if (!defaults) {
        policies.put(receiver, randomPolicy());
      }
    }
    tree = randomTree();
  }

  List<Endpoint> endpoints() {
    return endpoints;
  }

  DeliveryPolicy policy(String receiver) {
    return policies.getOrDefault(receiver, DeliveryPolicy.DEFAULT);
  }

  boolean hasDefaultPolicies() {
    return policies.isEmpty();
  }

  void edit() {
    tree = randomTree();
    editedTrees.add(tree);
  }

  /// Whether a reload has put an alert on a route that is always muted.
  boolean wasMutedByReload(Labels alert) {
    return editedTrees.stream()
        .flatMap(each -> each.match(alert).stream())
        .anyMatch(route -> route.activeTimeIntervals().contains(NEVER));
  }

  /// The endpoints that must receive an alert. Of two day and night routes, one is always active.
  List<Endpoint> endpointsOf(Labels alert) {
    List<String> receivers =
        tree.match(alert).stream()
            .filter(route -> !route.activeTimeIntervals().contains(NEVER))
            .map(Route::receiver)
            .toList();
    return endpoints.stream().filter(each -> receivers.contains(each.receiver())).toList();
  }

  PipelineConfig config(Function<Endpoint, Notifier> notifiers) {
    var receivers = new ArrayList<>(List.of(new Receiver("null", List.of())));
    for (String name : RECEIVERS) {
      List<Integration> integrations =
          endpoints.stream()
              .filter(each -> each.receiver().equals(name))
              .map(each ->
                  new Integration(
                      "webhook",
                      each.index(),
                      each.sendResolved(),
                      each.incidents(),
                      0,
                      notifiers.apply(each)))
              .toList();
      receivers.add(new Receiver(name, integrations));
    }
    var firstMinute =
        new TimeInterval(
            Optional.of(List.of(new Range(0, 1))),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            ZoneOffset.UTC);
    return new PipelineConfig(
        tree,
        receivers,
        List.of(),
        Map.of(DAY, List.of(firstMinute), NEVER, List.of()),
        PipelineConfig.RESOLVE_TIMEOUT,
        RouteLabels.VERBATIM,
        new DeliveryPolicies(DeliveryPolicy.DEFAULT, policies));
  }

  private DeliveryPolicy randomPolicy() {
    return new DeliveryPolicy(
        sometimes(new DeliveryPolicy.Rate(random.nextDouble(0.3, 2), random.nextInt(1, 4))),
        sometimes(random.nextInt(1, 3)).orElse(DeliveryPolicy.DEFAULT.atOnce()),
        sometimes(seconds(10, 60)).orElse(DeliveryPolicy.DEFAULT.deadline()),
        sometimes(new DeliveryPolicy.Digest(random.nextInt(1, 4), seconds(0, 5)))
            .orElse(DeliveryPolicy.Digest.NEVER),
        sometimes(new DeliveryPolicy.Fallback(pick(RECEIVERS), seconds(3, 20))),
        sometimes(new DeliveryPolicy.Escalation(pick(RECEIVERS), seconds(5, 20))).stream().toList(),
        sometimes(seconds(5, 30)).orElse(Duration.ZERO));
  }

  private Route randomTree() {
    return Route.tree(
        new RouteSpec(
            Optional.of(pick(RECEIVERS)),
            List.of(),
            false,
            Optional.of(randomGrouping()),
            Optional.of(seconds(0, 3)),
            Optional.of(randomInterval()),
            sometimes(seconds(30, 90)),
            List.of(),
            List.of(),
            Map.of(),
            Stream.concat(Stream.of(BUILT_IN), randomChildren(2).stream()).toList()));
  }

  private List<RouteSpec> randomChildren(int depth) {
    var children = new ArrayList<RouteSpec>();
    for (int left = random.nextInt(depth + 1); left > 0; left--) {
      Matcher matcher =
          Matcher.of(
              pick(List.of(MatchType.EQUAL, MatchType.NOT_EQUAL)),
              "alertname",
              "Group" + random.nextInt(ALERT_NAMES));
      RouteSpec base = RouteSpec.to(pick(RECEIVERS), matcher);
      boolean continues = random.nextBoolean();
      switch (random.nextInt(6)) {
        case 0, 1 -> {
          children.add(child(base, true, List.of(), List.of(DAY), 0));
          children.add(child(base, continues, List.of(DAY), List.of(), 0));
        }
        case 2 -> children.add(child(base, continues, List.of(), List.of(NEVER), 0));
        default -> children.add(child(base, continues, List.of(), List.of(), depth - 1));
      }
    }
    return children;
  }

  private RouteSpec child(
      RouteSpec base, boolean continues, List<String> mute, List<String> active, int depth) {
    return new RouteSpec(
        base.receiver(),
        base.matchers(),
        continues,
        depth > 0 ? sometimes(randomGrouping()) : Optional.empty(),
        Optional.empty(),
        sometimes(randomInterval()),
        Optional.empty(),
        mute,
        active,
        Map.of(),
        randomChildren(depth));
  }

  private GroupBy randomGrouping() {
    return pick(List.of(GroupBy.ALL, GroupBy.NOTHING, GroupBy.names("alertname")));
  }

  private Duration randomInterval() {
    return seconds(2, MAX_GROUP_INTERVAL.toSeconds());
  }

  private Duration seconds(long min, long max) {
    return Duration.ofSeconds(random.nextLong(min, max + 1));
  }

  private <T> Optional<T> sometimes(T value) {
    return random.nextInt(3) == 0 ? Optional.of(value) : Optional.empty();
  }

  private <T> T pick(List<T> values) {
    return values.get(random.nextInt(values.size()));
  }

  @Override
  public String toString() {
    var text = new StringBuilder(endpoints + "\n" + policies);
    tree.walk(route ->
        text.append(
            "\n%s to %s every %s, muted %s, active %s"
                .formatted(
                    route,
                    route.receiver(),
                    route.groupInterval(),
                    route.muteTimeIntervals(),
                    route.activeTimeIntervals())));
    return text.toString();
  }
}
