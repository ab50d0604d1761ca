package tocsin.pipeline;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.notify.Peers;
import tocsin.notify.Receiver;
import tocsin.notify.RouteLabels;
import tocsin.notify.SendResult;
import tocsin.oncall.Addresses;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.OnCallHost;
import tocsin.oncall.Person;
import tocsin.oncall.Rosters;
import tocsin.oncall.Rotation;
import tocsin.oncall.Schedule;
import tocsin.oncall.Step;
import tocsin.oncall.StepFilter;
import tocsin.outbox.DeliveryPolicies;
import tocsin.outbox.DeliveryPolicy;
import tocsin.pipeline.World.Member;
import tocsin.problem.ProblemSettings;
import tocsin.problem.detect.AlarmOutlet;
import tocsin.problem.detect.ProblemMonitor;
import tocsin.routing.GroupBy;
import tocsin.routing.Route;
import tocsin.routing.RouteSpec;

/// Members with Alertmanager's default timers, whose route leads to `pager` and from there to the
/// schedule `db`. Built-in alerts go to `ops`.
final class OnCallWorld {
  static final SendResult REFUSED =
      new SendResult.Refused(SendResult.FailureReason.AUTH_ERROR, "401");
  static final SendResult DOWN =
      new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.SERVER_ERROR, "503");

  final World world = new World();
  final List<Member> members = new ArrayList<>();
  final Map<String, Person> people = new LinkedHashMap<>();
  final Map<String, List<Step>> steps = new HashMap<>();
  final Map<String, DeliveryPolicy.Fallback> fallbacks = new HashMap<>();
  final Set<String> empty = new HashSet<>(Set.of("pager"));
  final Map<String, SendResult> failing = new HashMap<>();
  final Map<String, Scope> owners = new HashMap<>();
  final List<Sent> delivered = new ArrayList<>();
  Optional<DeliveryPolicy.Fallback> defaultFallback = Optional.empty();
  List<RouteSpec> routes = List.of();
  String groupBy = "alertname";
  Duration shift = Duration.ofDays(7);
  private final Map<Member, ProblemMonitor> failures = new HashMap<>();

  /// An accepted notification.
  record Sent(long second, String receiver, List<Alert> firing) {
    @Override
    public String toString() {
      return second + "s " + receiver + (firing.isEmpty() ? " resolved" : "");
    }
  }

  /// Ana, Ben and Cy take turns, with the steps of the guide.
  OnCallWorld() {
    for (String name : List.of("ana", "ben", "cy")) {
      people.put(name, new Person(name, List.of(), List.of(contact(name, 0))));
    }
    steps.put("pager", List.of(onCall(0), next(900), to("boss", 1800)));
    world.peerStep = Duration.ofSeconds(15);
    world.answer =
        about -> {
          if (failing.containsKey(about.receiver())) {
            return failing.get(about.receiver());
          }
          delivered.add(
              new Sent(
                  second(),
                  about.receiver(),
                  about.alerts().stream()
                      .filter(alert -> !alert.isResolved(about.now()))
                      .toList()));
          return new SendResult.Delivered(Map.of(), "ok");
        };
  }

  static Person.Contact contact(String receiver, int after) {
    return new Person.Contact(
        receiver, Duration.ofSeconds(after), Optional.empty(), StepFilter.NONE);
  }

  static Step onCall(int after) {
    return step(new Step.ToSchedule("db", false), after);
  }

  static Step next(int after) {
    return step(new Step.ToSchedule("db", true), after);
  }

  static Step to(String receiver, int after) {
    return step(new Step.ToReceiver(receiver), after);
  }

  private static Step step(Step.Target target, int after) {
    return new Step(target, Duration.ofSeconds(after), Optional.empty());
  }

  /// A child route. One with mute times also continues.
  static RouteSpec route(String receiver, Matcher matcher, String... muteTimes) {
    return new RouteSpec(
        Optional.of(receiver),
        List.of(matcher),
        muteTimes.length > 0,
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        Optional.empty(),
        List.of(muteTimes),
        List.of(),
        Map.of(),
        List.of());
  }

  long second() {
    return Duration.between(world.start, world.loop.now()).toSeconds();
  }

  void until(long second) {
    world.advance(second - second());
  }

  List<String> sent() {
    return delivered.stream().map(Sent::toString).toList();
  }

  Member first() {
    return members.getFirst();
  }

  OnCallHost host() {
    return first().pipeline.onCallHost();
  }

  /// Adds members.
  void start(int count) {
    int known = members.size();
    for (int i = known; i < known + count; i++) {
      Member member = world.start("m" + i, config());
      OnCallHost host = member.pipeline.onCallHost();
      failures.put(
          member,
          new ProblemMonitor(
              new AlarmOutlet(
                  new ProblemMonitor.Dependencies(
                      member.own, member.pipeline, host, Peers.alone("m" + i), ""),
                  () -> ProblemMonitor.Config.of(ProblemSettings.DEFAULT.releasedOnly())),
              member.metrics));
      members.add(member);
    }
    reload();
    members.subList(known, members.size()).forEach(member -> failures.get(member).start());
  }

  void reload() {
    var all = new HashMap<>(steps);
    people.forEach((name, person) ->
        all.put(Addresses.ofPerson(name), List.of(step(new Step.ToPerson(person), 0))));
    all.put(Addresses.ofSchedule("db"), List.of(onCall(0)));
    for (Member member : members) {
      OnCallReload.use(
          member.pipeline,
          config(),
          new OnCallConfig(Optional.empty(), all, Map.of(), Map.of("db", schedule()), Map.of())
              .ownedBy(owners));
    }
  }

  private Schedule schedule() {
    var rotation =
        new Rotation(
            List.copyOf(people.keySet()),
            ZoneOffset.UTC,
            LocalDateTime.ofInstant(world.start, ZoneOffset.UTC),
            shift,
            Optional.empty(),
            0,
            List.of());
    return new Schedule(
        "db",
        Optional.empty(),
        ZoneOffset.UTC,
        "lead",
        List.of(rotation),
        people,
        Schedule.Reporting.DEFAULT,
        Optional.empty(),
        Optional.empty());
  }

  private PipelineConfig config() {
    var children = new ArrayList<>(routes);
    children.add(route("ops", Matcher.equal("alertname", "TocsinPagingFailed")));
    var names = new TreeSet<>(Set.of("pager", "lead", "boss", "sms", "ops"));
    names.addAll(empty);
    people
        .values()
        .forEach(person -> person.contacts().forEach(each -> names.add(each.receiver())));
    var integrations = world.config(World.groupedByName()).receivers().getFirst().integrations();
    var policies = new HashMap<String, DeliveryPolicy>();
    fallbacks.forEach((name, to) -> policies.put(name, policy(Optional.of(to))));
    return new PipelineConfig(
        Route.tree(
            new RouteSpec(
                Optional.of("pager"),
                List.of(),
                false,
                Optional.of(GroupBy.names(groupBy)),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                List.of(),
                List.of(),
                Map.of(),
                children)),
        names.stream()
            .map(name -> new Receiver(name, empty.contains(name) ? List.of() : integrations))
            .toList(),
        List.of(),
        world.timeIntervals,
        PipelineConfig.RESOLVE_TIMEOUT,
        RouteLabels.VERBATIM,
        new DeliveryPolicies(policy(defaultFallback), policies));
  }

  private static DeliveryPolicy policy(Optional<DeliveryPolicy.Fallback> fallback) {
    return World.outbox(Optional.empty(), fallback).of("pager");
  }

  Alert fire(String instance) {
    Alert alert = world.firingForADay("Down", instance);
    first().post(alert);
    return alert;
  }

  void resolve(Alert alert) {
    Instant now = world.loop.now();
    first().post(new Alert(alert.labels(), Labels.EMPTY, alert.startsAt(), now, now, "", false));
  }

  /// Takes two seconds.
  Alert flap(Alert alert) {
    resolve(alert);
    world.advance(2);
    return fire(alert.labels().get("instance"));
  }

  void acknowledge(Alert alert, long seconds) {
    var _ = members.getLast().pipeline.acks().put(alert, "ana", "", Duration.ofSeconds(seconds));
  }

  /// Takes a second.
  void silence(long seconds) {
    members.getLast().silence(Duration.ofSeconds(seconds), Matcher.equal("alertname", "Down"));
  }

  void override(String add, String remove, long from, long until) {
    var _ =
        host()
            .rosters()
            .add(
                schedule(),
                new Rosters.Request(
                    Optional.ofNullable(add),
                    Optional.ofNullable(remove),
                    world.start.plusSeconds(from),
                    world.start.plusSeconds(until),
                    "",
                    "ana"));
  }

  boolean reportsFailure() {
    return !first()
        .pipeline
        .views()
        .alerts(labels -> labels.get("alertname").equals("TocsinPagingFailed"))
        .isEmpty();
  }

  String verdict(Alert alert) {
    AlertPipeline pipeline = first().pipeline;
    return pipeline
        .explain(alert.fingerprint(), pipeline.history().of(alert.fingerprint(), 100))
        .orElseThrow()
        .verdict();
  }
}
