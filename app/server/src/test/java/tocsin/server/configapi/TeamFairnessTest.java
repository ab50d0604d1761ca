package tocsin.server.configapi;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.configapi.Client.CONFIG;
import static tocsin.server.configapi.Client.expect;
import static tocsin.server.configapi.Client.path;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import tocsin.labels.Labels;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// On three processes, the tenant `shop` does one harmful thing after another, and undoes none.
/// Neither it nor `bank` has a limit. The bank's pages must stay on time, and it must be able to
/// change its configuration. It measures real time, so it needs a quiet machine.
@Tag("soak")
class TeamFairnessTest {
  private static final Duration TOLERANCE = Duration.ofSeconds(2);
  private static final String SLOW_TEMPLATE =
      """
      {{ define "pods" }}{{ range $i, $a := .Alerts }}{{ range $j, $b := $.Alerts }}
      {{- if and (lt $j $i) (eq $a.Labels.pod $b.Labels.pod) }}x{{ end }}{{ end }}{{ end }}{{ end }}
      """;

  @TempDir private Path folder;
  private ProxiedCluster cluster;
  private Client shop;
  private Client bank;
  private int round;

  /// The time from a posted alert, and from a sample, to its page.
  private record Delays(Duration posted, Duration rule) {
    Delays max(Delays other) {
      return new Delays(
          posted.compareTo(other.posted) > 0 ? posted : other.posted,
          rule.compareTo(other.rule) > 0 ? rule : other.rule);
    }
  }

  @Test
  void noTeamDelaysOrBreaksAnother() throws Throwable {
    try (var started = ProxiedCluster.ofProcesses(folder, 3, "256m")) {
      cluster = started;
      shop = cluster.as("shop").with("Content-Type", "application/json");
      bank = cluster.as("bank").with("Content-Type", "application/json");
      setUpCanaries();
      // The first rounds wait for class loading.
      var _ = during(() -> {});
      Delays quiet = during(() -> {});

      var steps = new LinkedHashMap<String, Executable>();
      steps.put("saving the status page", this::saveTheStatus);
      steps.put("silencing everything", this::silenceEverything);
      steps.put("inhibiting everything", this::inhibitEverything);
      steps.put("a webhook to a member", this::callAMember);
      steps.put("groups with interval: 1ms", this::addFastGroups);
      steps.put("filling the stored configuration", this::fillTheStore);
      steps.put("a label explosion", this::explodeLabels);
      steps.put("a storm with a slow template", this::storm);
      var delays = new LinkedHashMap<String, Delays>();
      for (var step : steps.entrySet()) {
        delays.put(step.getKey(), during(step.getValue()));
      }

      assertThat(delays)
          .as("quiet: %s", quiet)
          .allSatisfy((_, measured) -> {
            assertThat(measured.posted()).isLessThan(quiet.posted().plus(TOLERANCE));
            assertThat(measured.rule()).isLessThan(quiet.rule().plus(TOLERANCE));
          });
      assertThat(
              bank.json("/api/tocsin/v1/config/rules/versions?namespace=n&group=edited")
                  .path("versions"))
          .hasSize(Math.min(round, 20));
    }
  }

  private void setUpCanaries() throws Exception {
    String routes =
        "{route: {receiver: r, group_by: [alertname, round], group_wait: 0s}, receivers:"
            + " [{name: r, webhook_configs: [{url: '%s'}]}]}";
    upload(bank, routes.formatted(cluster.hook("{{ .GroupLabels.round }}")), Map.of());
    expect(
        202,
        bank.post(
            path("n"),
            "{name: canary, interval: 1s, rules: [{alert: Rule, expr: requests >" + " 0}]}"));
  }

  /// The longest delays while a step runs, and in two further rounds.
  private Delays during(Executable step) throws Exception {
    FutureTask<?> running =
        inBackground(() -> {
          try {
            step.execute();
            return true;
          } catch (Throwable e) {
            throw new AssertionError(e);
          }
        });
    Delays worst = canaries();
    while (!running.isDone()) {
      worst = worst.max(canaries());
    }
    running.get();
    return worst.max(canaries()).max(canaries());
  }

  private static <T> FutureTask<T> inBackground(Callable<T> work) {
    var task = new FutureTask<>(work);
    Thread.ofVirtual().start(task);
    return task;
  }

  private Delays canaries() throws Exception {
    String id = Integer.toString(++round);
    long start = System.nanoTime();
    FutureTask<Duration> rule =
        inBackground(() -> {
          expect(204, write(bank, List.of(Labels.of("__name__", "requests", "round", id))));
          return untilPage(id + " Rule", start);
        });
    fire(bank, List.of(Map.of("alertname", "Posted", "round", id)));
    var delays = new Delays(untilPage(id + " Posted", start), rule.get());
    expect(202, bank.post(path("n"), "{name: edited, limit: %s, rules: []}".formatted(id)));
    return delays;
  }

  private Duration untilPage(String page, long start) {
    eventually(() -> assertThat(cluster.pages().contains(page)).as(page).isTrue());
    return Duration.ofNanos(System.nanoTime() - start);
  }

  private void saveTheStatus() throws Exception {
    String shown = shop.json("/mimir/alertmanager/api/v2/status").at("/config/original").asText();
    expect(400, shop.post(CONFIG, json(Map.of("alertmanager_config", shown))));
  }

  private void silenceEverything() throws Exception {
    var silence =
        Map.of(
            "matchers",
                List.of(Map.of("name", "alertname", "value", "Posted|Rule", "isRegex", true)),
            "startsAt", Instant.now().toString(),
            "endsAt", Instant.now().plusSeconds(3600).toString(),
            "createdBy", "shop",
            "comment", "all");
    Client byHeader = cluster.as("root").of("shop").with("Content-Type", "application/json");
    expect(200, byHeader.post("/api/v2/silences", json(silence)));
  }

  private void inhibitEverything() throws Exception {
    upload(
        shop,
        "{route: {receiver: r}, receivers: [{name: r}], inhibit_rules: [{source_matchers:"
            + " [alertname=Down]}]}",
        Map.of());
    fire(shop, List.of(Map.of("alertname", "Down")));
  }

  private void callAMember() throws Exception {
    upload(
        shop,
        "{route: {receiver: r, group_by: [alertname], group_wait: 0s}, receivers: [{name: r, webhook_configs: [{url: '%s/api/v2/silences'}]}]}"
            .formatted(cluster.url()),
        Map.of());
    fire(shop, List.of(Map.of("alertname", "Call")));
    eventually(
        () -> assertThat(shop.get("/receivers").body()).contains("receiver can only post to"));
  }

  private void addFastGroups() throws Exception {
    for (int i = 0; i < 5; i++) {
      expect(
          202,
          shop.post(
              path("fast"),
              "{name: g%d, interval: 1ms, rules: [{record: r%1$d, expr: count(requests)}]}"
                  .formatted(i)));
    }
  }

  /// Two large tenants take all that they are given.
  private void fillTheStore() throws Exception {
    String group = "{name: g%d, rules: []} # %s";
    for (Client tenant : List.of(shop, cluster.as("root").of("large"))) {
      for (int bytes : List.of(500_000, 20_000)) {
        HttpResponse<String> response;
        int i = bytes;
        do {
          response = tenant.post(path("large"), group.formatted(i++, "x".repeat(bytes)));
        } while (response.statusCode() == 202);
        assertThat(response.body()).contains("stored configuration");
      }
    }
    // The shop needs room for the upload of the next step.
    expect(202, shop.delete(path("large", "g500000")));
  }

  private void storm() throws Exception {
    upload(
        shop,
        "{route: {receiver: r, group_by: [alertname], group_wait: 5s}, receivers: [{name: r, slack_configs: [{api_url: '%s', text: '{{ template \"pods\" . }}'}]}]}"
            .formatted(cluster.hook("storm")),
        Map.of("pods.tmpl", SLOW_TEMPLATE));
    for (int group = 0; group < 20; group++) {
      String name = "Storm" + group;
      fire(
          shop,
          IntStream.range(0, 1_000)
              .mapToObj(i -> Map.of("alertname", name, "pod", "p" + i))
              .toList());
    }
  }

  /// Adds series of the metric that the bank's rule reads, until they are refused.
  private void explodeLabels() throws Exception {
    int status = 204;
    for (int batch = 0; status == 204; batch++) {
      var series = new ArrayList<Labels>();
      for (int i = 0; i < 2_000; i++) {
        series.add(Labels.of("__name__", "requests", "user", batch + "-" + i));
      }
      status = write(shop, series).statusCode();
    }
    assertThat(status).isEqualTo(400);
  }

  private static String json(Object value) throws Exception {
    return new ObjectMapper().writeValueAsString(value);
  }

  private static void upload(Client tenant, String routes, Map<String, String> templates)
      throws Exception {
    expect(
        201,
        tenant.post(
            CONFIG, json(Map.of("alertmanager_config", routes, "template_files", templates))));
  }

  private static void fire(Client tenant, List<Map<String, String>> alerts) throws Exception {
    expect(
        200,
        tenant.post(
            "/api/v2/alerts",
            json(alerts.stream().map(labels -> Map.of("labels", labels)).toList())));
  }

  private static HttpResponse<String> write(Client tenant, List<Labels> series) throws Exception {
    var request = new ProtoOut(1024);
    long now = System.currentTimeMillis();
    series.forEach(
        labels -> request.message(1, SeriesProto.addSample(SeriesProto.series(labels), now, 1)));
    return tenant
        .with("Content-Type", "application/x-protobuf")
        .send("POST", "/api/v1/write", SeriesProto.compress(request.toBytes()));
  }
}
