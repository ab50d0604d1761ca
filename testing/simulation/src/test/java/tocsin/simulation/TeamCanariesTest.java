package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.configs.ConfigException;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.Tenant;

/// The tenant `shop` does one harmful thing after another on three members without limits, while
/// the bank's canaries stay on time. Virtual time has no CPU and no HTTP, which the server's
/// `TeamFairnessTest` adds.
@Tag("long")
final class TeamCanariesTest {
  private static final Tenant SHOP = new Tenant("shop");
  private static final Tenant BANK = new Tenant("bank");
  private static final Duration ROUND = Duration.ofSeconds(12);
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  /// Both tenants start on these routes, where they would share each group and an inhibition.
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname, round], group_wait: 0s}
      receivers: [{name: pager}]
      inhibit_rules: [{source_matchers: [alertname=Down], target_matchers: [alertname!=Down]}]
      """;

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final Map<String, Instant> paged = new HashMap<>();
  private int round;

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void noTeamDelaysOrBreaksAnother() {
    start();
    List<Duration> quiet = canaries();

    post(SHOP, "Posted", round + 1);
    assertOnTime("an alert with the bank's group labels", quiet);

    post(SHOP, "Down", 0);
    assertOnTime("an alert that inhibits all others", quiet);

    String routes =
        "{route: {receiver: r}, receivers: [{name: r}], inhibit_rules: [{source_matchers:"
            + " [alertname=Down]}]}";
    assertThat(put(DocumentKey.alertmanager(SHOP), routes)).isTrue();
    assertOnTime("an uploaded inhibition", quiet);

    for (int i = 0; i < 5; i++) {
      assertThat(
              putGroup(
                  SHOP,
                  "fast" + i,
                  "interval: 1ms, rules: [{record: r%d, expr: vector(1)}]".formatted(i)))
          .isTrue();
    }
    assertOnTime("groups with interval: 1ms", quiet);

    for (Tenant large : List.of(SHOP, new Tenant("large"))) {
      for (int bytes : List.of(900_000, 100_000, 10_000, 100)) {
        String rules = "rules: [] # " + "x".repeat(bytes) + "\n";
        int groups = 0;
        while (putGroup(large, bytes + "-" + groups, rules)) {
          groups++;
        }
      }
    }
    assertOnTime("a full store", quiet);
    assertThat(
            any()
                .member()
                .storedConfigs()
                .history(DocumentKey.group(BANK, "n", "edited"))
                .versions())
        .hasSize(round);
  }

  private void start() {
    Notifier notifier =
        request -> {
          var page = request.notification();
          page.alerts().stream()
              .filter(alert -> alert.labels().get("tenant").equals(BANK.name()))
              .forEach(alert ->
                  paged.putIfAbsent(alert.name() + alert.labels().get("round"), page.now()));
          return new SendResult.Delivered(Map.of(), "ok");
        };
    var integrations = List.of(new Integration("webhook", 0, true, false, 0, notifier));
    cluster.setup.notifiers =
        (_, routing) ->
            routing
                .pipeline()
                .withReceivers(
                    routing.pipeline().receivers().stream()
                        .map(each -> new Receiver(each.name(), integrations))
                        .toList());
    cluster.setup.hasTenants = true;
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", "groups: []");
    cluster.startAll();
    cluster.time.advance(Duration.ofSeconds(30));
    assertThat(putGroup(BANK, "canary", "interval: 1s, rules: [{alert: Rule, expr: requests > 0}]"))
        .isTrue();
    cluster.time.advance(ROUND);
  }

  private SimMember any() {
    return cluster.live().get(cluster.names().get(round % 3));
  }

  private void assertOnTime(String step, List<Duration> quiet) {
    cluster.time.advance(Duration.ofSeconds(1));
    assertThat(canaries())
        .as(step)
        .zipSatisfy(quiet, (delay, usual) -> assertThat(delay).isLessThan(usual.plus(TOLERANCE)));
  }

  /// The time from a posted alert, and from a sample, to its page. The bank also edits a group.
  private List<Duration> canaries() {
    Instant start = cluster.time.now();
    post(BANK, "Posted", ++round);
    Labels series = Labels.of("__name__", "requests", "round", "" + round, "tenant", BANK.name());
    var _ = any().write(List.of(new Sample(series, start.toEpochMilli(), 1)));
    assertThat(putGroup(BANK, "edited", "limit: " + round)).isTrue();
    cluster.time.advance(ROUND);

    assertThat(paged).containsKeys("Posted" + round, "Rule" + round);
    return List.of(
        Duration.between(start, paged.get("Posted" + round)),
        Duration.between(start, paged.get("Rule" + round)));
  }

  private void post(Tenant tenant, String name, int number) {
    Labels labels = Labels.of("alertname", name, "round", "" + number, "tenant", tenant.name());
    var _ =
        any()
            .post(
                now -> new Alert(labels, Labels.EMPTY, now, now.plusSeconds(3600), now, "", false));
  }

  private boolean putGroup(Tenant tenant, String name, String keys) {
    return put(DocumentKey.group(tenant, "n", name), "{name: '%s', %s}".formatted(name, keys));
  }

  /// Returns false if the store has no room.
  private boolean put(DocumentKey key, String text) {
    ConfigService configs = any().member().storedConfigs();
    CompletableFuture<Boolean> stored =
        any()
            .call(() -> {
              try {
                configs.put(key, Content.of(text), ConfigService.Edit.by("ann"));
                return true;
              } catch (ConfigException e) {
                assertThat(e.reason()).contains("bytes of stored configuration");
                return false;
              }
            });
    while (!stored.isDone()) {
      cluster.time.advance(Duration.ofMillis(50));
    }
    return stored.resultNow();
  }
}
