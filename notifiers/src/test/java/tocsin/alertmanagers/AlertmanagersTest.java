package tocsin.alertmanagers;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.alert.Alert;
import tocsin.alertmanagers.AlertmanagerSet.Endpoint;
import tocsin.alertmanagers.Alertmanagers.Limits;
import tocsin.alertmanagers.Alertmanagers.Ready;
import tocsin.alertmanagers.Discovery.TargetGroup;
import tocsin.cluster.PeerChannel;
import tocsin.http.HttpSettings;
import tocsin.labels.Labels;
import tocsin.labels.Scope;
import tocsin.loop.VirtualLoop;
import tocsin.relabel.RelabelReader;
import tocsin.relabel.RelabelRule;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Sends to external Alertmanagers in virtual time. Each test decides when requests run.
final class AlertmanagersTest {
  private static final Instant START = Instant.parse("2026-01-02T03:04:05.678Z");
  private static final Labels EXTERNAL = Labels.of("cluster", "eu", "severity", "low");

  private final VirtualLoop loop = new VirtualLoop(START);
  private final ArrayDeque<Runnable> requests = new ArrayDeque<>();
  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final List<String> posted = new ArrayList<>();
  private int status = 200;
  private List<TargetGroup> found = List.of(group("am1:9093", "am2:9093"));
  private boolean lookupFails;

  private Alertmanagers sender(Limits limits) {
    return new Alertmanagers(loop, requests::add, limits, new AlertmanagersMetrics(registry));
  }

  private static TargetGroup group(String... targets) {
    return new TargetGroup(List.of(targets), Labels.EMPTY);
  }

  private static List<RelabelRule> rules(String items) {
    var problems = new Problems();
    Fields top =
        Fields.of(YamlReader.read("t", "r: [" + items + "]", problems).orElseThrow(), problems);
    List<RelabelRule> rules = RelabelReader.read(top, "r");
    assertThat(problems.report()).isEmpty();
    return rules;
  }

  private Ready ready(String relabel, String alertRelabel) {
    var discovery = new Discovery.Files(java.nio.file.Path.of("/"), List.of("a.yml"), MINUTE);
    var set =
        new AlertmanagerSet(
            new Endpoint("http", "/am/", Duration.ofSeconds(10)),
            HttpSettings.DEFAULT,
            List.of(discovery),
            rules(relabel),
            rules(alertRelabel),
            false);
    return new Ready(set, this::post, List.of(this::find));
  }

  private static final Duration MINUTE = Duration.ofMinutes(1);

  private List<TargetGroup> find() throws IOException {
    if (lookupFails) {
      throw new IOException("no such name");
    }
    return found;
  }

  private int post(URI url, byte[] body, Duration timeout) throws IOException {
    posted.add(url + " " + new String(body, StandardCharsets.UTF_8).strip());
    if (status == 0) {
      throw new IOException("connection refused");
    }
    return status;
  }

  private void settle() {
    loop.settle();
    while (!requests.isEmpty()) {
      requests.remove().run();
      loop.settle();
    }
  }

  private static Alert alert(String name) {
    return new Alert(
        Labels.of("alertname", name, "severity", "high"),
        Labels.of("summary", "a < b"),
        START,
        START.plusSeconds(240),
        START,
        "http://here/graph?g0.expr=up&g0.tab=1",
        false);
  }

  private static List<Alert> alerts(int count) {
    return IntStream.range(0, count).mapToObj(i -> alert("a" + i)).toList();
  }

  private double counter(String name, String url) {
    return registry.scrape(each -> each.equals("prometheus_notifications_" + name)).stream()
        .map(CounterSnapshot.class::cast)
        .flatMap(snapshot -> snapshot.getDataPoints().stream())
        .filter(point -> point.getLabels().get("alertmanager").equals(url))
        .mapToDouble(CounterSnapshot.CounterDataPointSnapshot::getValue)
        .sum();
  }

  private double gauge(String name) {
    return registry.scrape(each -> each.equals("prometheus_notifications_" + name)).stream()
        .map(GaugeSnapshot.class::cast)
        .flatMap(snapshot -> snapshot.getDataPoints().stream())
        .mapToDouble(GaugeSnapshot.GaugeDataPointSnapshot::getValue)
        .sum();
  }

  private Alertmanagers senderToOne() {
    found = List.of(group("am1:9093"));
    Alertmanagers sender = sender(Limits.DEFAULT);
    sender.use(rules("{action: labeldrop, regex: severity}"), List.of(ready("", "")));
    settle();
    return sender;
  }

  /// One end of a channel between two members.
  private static final class Channel implements PeerChannel {
    private Channel other;
    private Function<byte[], CompletableFuture<byte[]>> handler;

    @Override
    public Set<String> peers() {
      return Set.of("peer");
    }

    @Override
    public CompletableFuture<byte[]> request(String peer, byte[] content, Duration timeout) {
      return other.handler.apply(content);
    }

    @Override
    public void serve(Function<byte[], CompletableFuture<byte[]>> served) {
      handler = served;
    }
  }

  /// Gives the sender a peer that knows one Alertmanager, and returns what that peer posts.
  private List<String> relay(Alertmanagers sender, String target) {
    var relayed = new ArrayList<String>();
    var peer =
        new Alertmanagers(
            loop,
            requests::add,
            Limits.DEFAULT,
            new AlertmanagersMetrics(new PrometheusRegistry()));
    AlertPost post =
        (url, body, _) -> {
          relayed.add(url + " " + new String(body, StandardCharsets.UTF_8).strip());
          return 200;
        };
    peer.use(
        List.of(),
        List.of(new Ready(ready("", "").set(), post, List.of(() -> List.of(group(target))))));
    var here = new Channel();
    here.other = new Channel();
    here.other.other = here;
    sender.relayThrough(here);
    peer.relayThrough(here.other);
    settle();
    return relayed;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 401, 503})
  void aPeerPostsWhatThisMemberCannotAndIsTriedFirstForAMinute(int failure) {
    Alertmanagers sender = senderToOne();
    List<String> relayed = relay(sender, "am1:9093");
    status = failure;

    for (int batch = 0; batch < 3; batch++) {
      sender.send(alerts(1), EXTERNAL);
      settle();
    }
    assertThat(posted).hasSize(1);
    assertThat(relayed).hasSize(3).containsOnly(posted.getFirst());
    assertThat(counter("dropped", "http://am1:9093/am/api/v2/alerts")).isZero();

    status = 200;
    loop.advance(MINUTE);
    sender.send(alerts(1), EXTERNAL);
    settle();
    assertThat(posted).hasSize(2);
    assertThat(relayed).hasSize(3);
  }

  @ParameterizedTest
  @CsvSource({"400, am1:9093", "503, another:9093"})
  void aPeerPostsNoInvalidAlertsAndOnlyToItsOwnAlertmanagers(int failure, String known) {
    Alertmanagers sender = senderToOne();
    List<String> relayed = relay(sender, known);
    status = failure;

    sender.send(alerts(1), EXTERNAL);
    settle();

    assertThat(relayed).isEmpty();
    assertThat(counter("dropped", "http://am1:9093/am/api/v2/alerts")).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAlertmanagerThatOnlyAPeerHasDiscoveredGetsTheAlerts(boolean findsNothing) {
    lookupFails = findsNothing;
    Alertmanagers sender = senderToOne();
    List<String> relayed = relay(sender, "am2:9093");
    loop.advance(Duration.ofSeconds(5));

    sender.send(alerts(1), EXTERNAL);
    settle();

    assertThat(relayed).singleElement().asString().startsWith("http://am2:9093/am/api/v2/alerts");
    assertThat(posted).hasSize(findsNothing ? 0 : 1).noneMatch(each -> each.contains("am2"));

    lookupFails = false;
    found = List.of(group("am2:9093"));
    loop.advance(MINUTE);
    settle();
    sender.send(alerts(1), EXTERNAL);
    settle();

    assertThat(relayed).hasSize(1);
    assertThat(posted.getLast()).startsWith("http://am2:9093/");
  }

  @Test
  void aPeerThatIsSlowToNoticeARemovalBringsNoAlertmanagerBack() {
    Alertmanagers sender = senderToOne();
    List<String> relayed = relay(sender, "am1:9093");
    found = List.of(group("am2:9093"));
    loop.advance(MINUTE);
    settle();
    loop.advance(MINUTE);

    sender.send(alerts(1), EXTERNAL);
    settle();

    assertThat(posted).singleElement().asString().startsWith("http://am2:9093/");
    assertThat(relayed).isEmpty();
  }

  /// An incident with times in minutes since the start of the test.
  private static Alert incident(int start, int end) {
    return new Alert(
        alert("Down").labels(),
        Labels.EMPTY,
        START.plusSeconds(60L * start),
        START.plusSeconds(60L * end),
        START,
        "",
        false);
  }

  /// What an Alertmanager has at each minute: an incident's start, and its end if it is resolved.
  private List<String> statesByMinute(int minutes) {
    var states = new ArrayList<String>();
    for (int minute = 0; minute < minutes; minute++) {
      settle();
      Instant end = postedTime("endsAt");
      states.add(
          Duration.between(START, postedTime("startsAt")).toMinutes()
              + (end.isAfter(loop.now()) ? "" : " to " + Duration.between(START, end).toMinutes()));
      loop.advance(MINUTE);
    }
    return states;
  }

  private Instant postedTime(String field) {
    String body = posted.getLast();
    int from = body.lastIndexOf(field) + field.length() + "\":\"".length();
    return Instant.parse(body.substring(from, body.indexOf('"', from)));
  }

  @Test
  void eachMissedIncidentFiresAndResolvesForLongEnoughToBeFlushed() {
    Alertmanagers sender = senderToOne();
    sender.sendMissed(List.of(incident(-9, -8), incident(-7, -6)), EXTERNAL);
    sender.send(List.of(incident(-7, -6)), EXTERNAL);
    assertThat(statesByMinute(24))
        .isEqualTo(
            Stream.of("-9", "-9 to -8", "-7", "-7 to -6")
                .flatMap(state -> Collections.nCopies(6, state).stream())
                .toList());
    assertThat(posted)
        .allMatch(body -> body.contains("{\"alertname\":\"Down\",\"cluster\":\"eu\"}"));
  }

  @Test
  void aFiringAlertWaitsAMinuteForMissedIncidents() {
    Alertmanagers sender = senderToOne();
    sender.sendMissed(List.of(incident(-9, -8), incident(-7, -6)), EXTERNAL);
    sender.send(List.of(incident(-5, 4)), EXTERNAL);
    assertThat(statesByMinute(3)).containsExactly("-9", "-5", "-5");
  }

  @Test
  void aMissedIncidentDoesNotResolveAFiringAlert() {
    Alertmanagers sender = senderToOne();
    sender.send(List.of(incident(-5, 10)), EXTERNAL);
    sender.sendMissed(List.of(incident(-9, -8)), EXTERNAL);
    assertThat(statesByMinute(9)).containsOnly("-5");
  }

  @Test
  void anAlertThatWaitsIsSentAtShutdown() {
    Alertmanagers sender = senderToOne();
    sender.sendMissed(List.of(incident(-9, -8)), EXTERNAL);
    sender.send(List.of(incident(-5, 4)), EXTERNAL);
    CompletableFuture<Void> stopped = sender.stop();
    assertThat(statesByMinute(1)).containsExactly("-5");
    assertThat(stopped).isDone();
  }

  @Test
  void everyAlertmanagerGetsEveryAlertInUpstreamsForm() {
    Alertmanagers sender = sender(Limits.DEFAULT);
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(List.of(alert("Down")), EXTERNAL);
    settle();
    String body =
        "[{\"annotations\":{\"summary\":\"a \\u003c b\"},"
            + "\"endsAt\":\"2026-01-02T03:08:05.678Z\","
            + "\"startsAt\":\"2026-01-02T03:04:05.678Z\","
            + "\"generatorURL\":\"http://here/graph?g0.expr=up\\u0026g0.tab=1\","
            + "\"labels\":{\"alertname\":\"Down\",\"cluster\":\"eu\","
            + "\"severity\":\"high\"}}]";
    assertThat(posted)
        .containsExactly(
            "http://am1:9093/am/api/v2/alerts " + body, "http://am2:9093/am/api/v2/alerts " + body);
    assertThat(counter("sent", "http://am1:9093/am/api/v2/alerts")).isEqualTo(1);
    assertThat(gauge("alertmanagers_discovered")).isEqualTo(2);
    assertThat(gauge("queue_capacity")).isEqualTo(10_000);
  }

  @Test
  void alertsAreRelabelledForAllAndForASet() {
    Alertmanagers sender = sender(Limits.DEFAULT);
    found = List.of(group("am1"));
    sender.use(
        rules("{action: labeldrop, regex: cluster}"),
        List.of(
            ready("", "{action: drop, source_labels: [alertname], regex: Quiet}"),
            ready("", "{target_label: seen, replacement: second}")));
    settle();
    sender.send(List.of(alert("Quiet"), alert("Loud")), EXTERNAL);
    settle();
    assertThat(posted).hasSize(2);
    assertThat(posted.getFirst())
        .contains("{\"alertname\":\"Loud\",\"severity\":\"high\"}")
        .doesNotContain("Quiet")
        .doesNotContain("cluster");
    assertThat(posted.getLast()).contains("Quiet").contains("\"seen\":\"second\"");
  }

  @Test
  void droppedTargetsAreListedButGetNoAlerts() {
    Alertmanagers sender = sender(Limits.DEFAULT);
    found = List.of(group("am1:9093", "user:word@am3:1", "bad/name", "am2:9093"));
    sender.use(
        List.of(),
        List.of(ready("{action: drop, source_labels: [__address__], regex: 'am2:.*'}", "")));
    settle();
    CompletableFuture<Alertmanagers.View> view = sender.view();
    settle();
    assertThat(view.join().active())
        .containsExactly("http://am1:9093/am/api/v2/alerts", "http://am3:1/am/api/v2/alerts");
    assertThat(view.join().dropped()).containsExactly("http://am2:9093/am/api/v2/alerts");
  }

  @Test
  void oneRequestAtATimeAndTheRestInBatches() {
    Alertmanagers sender = sender(new Limits(100, 2, true));
    found = List.of(group("am1"));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(alerts(5), Labels.EMPTY);
    loop.settle();
    assertThat(requests).hasSize(1);
    assertThat(gauge("queue_length")).isEqualTo(3);
    settle();
    assertThat(posted).hasSize(3);
    assertThat(posted.getLast()).contains("a4").doesNotContain("a3");
    assertThat(gauge("queue_length")).isZero();
  }

  @Test
  void aFullQueueDropsTheOldestAlerts() {
    Alertmanagers sender = sender(new Limits(3, 1, true));
    found = List.of(group("am1"));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(alerts(5), Labels.EMPTY);
    loop.settle();
    sender.send(List.of(alert("b0"), alert("b1")), Labels.EMPTY);
    settle();
    // a2 was in flight when b0 and b1 arrived, so a3 was dropped.
    assertThat(posted.stream().map(each -> each.replaceAll(".*alertname\":\"(..).*", "$1")))
        .containsExactly("a2", "a4", "b0", "b1");
    assertThat(counter("dropped", "http://am1/am/api/v2/alerts")).isEqualTo(3);
  }

  @Test
  void failedAlertsAreDroppedAndCounted() {
    Alertmanagers sender = sender(Limits.DEFAULT);
    found = List.of(group("am1"));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    status = 503;
    sender.send(alerts(2), Labels.EMPTY);
    settle();
    status = 0;
    sender.send(alerts(1), Labels.EMPTY);
    settle();
    assertThat(posted).hasSize(2);
    assertThat(counter("errors", "http://am1/am/api/v2/alerts")).isEqualTo(3);
    assertThat(counter("dropped", "http://am1/am/api/v2/alerts")).isEqualTo(3);
    assertThat(counter("sent", "http://am1/am/api/v2/alerts")).isZero();
  }

  @Test
  void removedTargetsAreDrainedAfterARefresh() {
    Alertmanagers sender = sender(new Limits(100, 1, true));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(alerts(2), Labels.EMPTY);
    loop.settle();
    found = List.of(group("am2:9093"));
    loop.advance(MINUTE);
    settle();
    assertThat(posted).filteredOn(each -> each.contains("am1")).hasSize(2);
    sender.send(alerts(1), Labels.EMPTY);
    settle();
    assertThat(posted).filteredOn(each -> each.contains("am1")).hasSize(2);
    assertThat(posted).filteredOn(each -> each.contains("am2")).hasSize(3);
    assertThat(counter("sent", "http://am1:9093/am/api/v2/alerts")).isZero(); // removed
    assertThat(gauge("alertmanagers_discovered")).isEqualTo(1);
  }

  @Test
  void targetsAreKeptWhenDiscoveryFails() {
    Alertmanagers sender = sender(Limits.DEFAULT);
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    lookupFails = true;
    loop.advance(MINUTE);
    settle();
    sender.send(alerts(1), Labels.EMPTY);
    settle();
    assertThat(posted).hasSize(2);
    lookupFails = false;
    found = List.of(group("am9"));
    loop.advance(MINUTE);
    settle();
    sender.send(alerts(1), Labels.EMPTY);
    settle();
    assertThat(posted).hasSize(3);
  }

  @Test
  void aReloadKeepsTheQueuesOfUnchangedSets() {
    Alertmanagers sender = sender(new Limits(100, 1, true));
    found = List.of(group("am1"));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(alerts(3), Labels.EMPTY);
    loop.settle();
    sender.use(List.of(), List.of(ready("", "")));
    loop.settle();
    assertThat(requests).hasSize(1); // still one request: the queue is reused
    assertThat(gauge("queue_length")).isEqualTo(2);
    settle();
    assertThat(posted).hasSize(3);
  }

  @Test
  void shutdownDrainsTheQueues() {
    Alertmanagers sender = sender(new Limits(100, 1, true));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(alerts(3), Labels.EMPTY);
    CompletableFuture<Void> stopped = sender.stop();
    loop.settle();
    assertThat(stopped).isNotDone();
    sender.send(alerts(3), Labels.EMPTY); // too late
    settle();
    assertThat(stopped).isDone();
    assertThat(posted).hasSize(6);
  }

  @Test
  void shutdownDropsAlertsIfDrainingIsDisabled() {
    Alertmanagers sender = sender(new Limits(100, 1, false));
    found = List.of(group("am1"));
    sender.use(List.of(), List.of(ready("", "")));
    settle();
    sender.send(alerts(3), Labels.EMPTY);
    CompletableFuture<Void> stopped = sender.stop();
    loop.settle();
    assertThat(stopped).isNotDone(); // one request is in flight
    settle();
    assertThat(stopped).isDone();
    assertThat(posted).hasSize(1);
  }

  @Test
  void sendingWithoutTargetsSucceeds() {
    Alertmanagers sender = sender(Limits.DEFAULT);
    sender.send(alerts(1), Labels.EMPTY);
    CompletableFuture<Void> stopped = sender.stop();
    settle();
    assertThat(stopped).isDone();
    assertThat(posted).isEmpty();
  }

  @Test
  void aTenantThatFloodsOrHangsDelaysNoOther() {
    var tenants = new ArrayList<String>();
    var post =
        new AlertPost() {
          @Override
          public int send(URI url, byte[] body, Duration timeout) {
            tenants.add("none");
            return 200;
          }

          @Override
          public int sendFor(Scope tenant, URI url, byte[] body, Duration timeout)
              throws IOException {
            tenants.add(tenant.values().getFirst());
            return post(url, body, timeout);
          }
        };
    found = List.of(group("am1:9093"));
    Ready plain = ready("", "");
    var set =
        new AlertmanagerSet(
            plain.set().endpoint(),
            plain.set().http(),
            plain.set().discoveries(),
            List.of(),
            List.of(),
            true);
    Alertmanagers sender = sender(new Limits(5, 1, true));
    sender.useTenantLabel("team");
    sender.use(List.of(), List.of(new Ready(set, post, plain.finders())));
    settle();

    sender.send(alerts(20), Labels.EMPTY);
    sender.send(
        alerts(20).stream().map(each -> each.labelled(each.labels().with("team", "bank"))).toList(),
        Labels.EMPTY);
    loop.settle();
    assertThat(requests).as("two requests that never finish").hasSize(2);
    requests.clear();
    Alert shop = alert("Down");
    sender.send(List.of(shop.labelled(shop.labels().with("team", "shop"))), Labels.EMPTY);
    settle();

    assertThat(tenants).containsExactly("shop");
    assertThat(posted).singleElement().asString().contains("Down").doesNotContain("team");
  }
}
