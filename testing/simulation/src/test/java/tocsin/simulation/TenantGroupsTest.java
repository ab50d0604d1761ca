package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.notify.SendResult;

/// Tenants that use the server's routes, on three whole members.
@Tag("long")
final class TenantGroupsTest {
  private static final String ROUTES =
      """
      route:
        receiver: pager
        group_wait: 5s
        group_interval: 10s
        routes: [{matchers: [tenant=solo]}]
      receivers: [{name: pager}]
      """;

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final Map<String, Instant> starts = new HashMap<>();
  private final List<String> pages = new ArrayList<>();

  @BeforeEach
  void configure() {
    cluster.setup.configuration =
        SimSetup.configuration(ROUTES, "scopes: {label: tenant}", "groups: []");
    var pager =
        new Receiver(
            "pager",
            List.of(
                new Integration(
                    "webhook", 0, true, false, 0, request -> page(request.notification()))));
    cluster.setup.notifiers = (_, routing) -> routing.pipeline().withReceivers(List.of(pager));
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private SendResult page(Notification page) {
    pages.add(
        page.alerts().stream()
            .map(alert -> (alert.isResolved(page.now()) ? " -" : " +") + alert.name())
            .sorted()
            .collect(Collectors.joining("", page.groupKey(), "")));
    return new SendResult.Delivered(Map.of(), "ok");
  }

  /// @param name the tenant, a slash and more; or a name without a tenant
  private void post(String name, Duration endsIn) {
    Labels labels =
        name.contains("/")
            ? Labels.of("alertname", name, "tenant", name.split("/", -1)[0])
            : Labels.of("alertname", name);
    Instant start = starts.computeIfAbsent(name, _ -> cluster.time.now());
    SimMember any = cluster.live().values().iterator().next();
    var _ =
        any.post(now -> new Alert(labels, Labels.EMPTY, start, now.plus(endsIn), now, "", false));
  }

  private void fire(String... names) {
    List.of(names).forEach(name -> post(name, Duration.ofHours(1)));
  }

  private void resolve(String name) {
    post(name, Duration.ZERO);
    starts.remove(name);
  }

  private List<String> pagesOfNextMinute() {
    pages.clear();
    cluster.time.advance(Duration.ofMinutes(1));
    return pages;
  }

  private void startWithoutTenants() {
    cluster.startAll();
    fire("shop/1", "bank/1");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{} +bank/1 +shop/1");
    cluster.setup.hasTenants = true;
  }

  private void upgrade(String member) {
    cluster.crash(member);
    cluster.start(member);
  }

  @Test
  void noMessageHoldsTheAlertsOfTwoTenants() {
    cluster.setup.hasTenants = true;
    cluster.startAll();
    fire("shop/1", "shop/2", "bank/1", "solo/1", "server");

    assertThat(pagesOfNextMinute())
        .containsExactlyInAnyOrder(
            "{}:{tenant=\"shop\"} +shop/1 +shop/2",
            "{}:{tenant=\"bank\"} +bank/1",
            "{}/{tenant=\"solo\"}:{} +solo/1",
            "{}:{} +server");
    resolve("bank/1");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{tenant=\"bank\"} -bank/1");
  }

  @Test
  void aRollingUpgradeRepeatsNoPage() {
    startWithoutTenants();
    upgrade("a");
    assertThat(pagesOfNextMinute()).isEmpty();
    fire("shop/2");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{} +bank/1 +shop/1 +shop/2");
    upgrade("b");
    assertThat(pagesOfNextMinute()).isEmpty();

    fire("bank/waiting");
    cluster.time.advance(Duration.ofMillis(100));
    upgrade("c");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{tenant=\"bank\"} +bank/waiting");

    resolve("shop/1");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{} +bank/1 +shop/2 -shop/1");
    fire("shop/1");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{tenant=\"shop\"} +shop/1");
  }

  @Test
  void anUpgradeOfAllAtOnceRepeatsNoPageEvenWithALostDisk() {
    startWithoutTenants();
    cluster.names().forEach(cluster::crash);
    cluster.loseDisk("a");
    cluster.startAll();
    assertThat(pagesOfNextMinute()).isEmpty();
    cluster.live().values().forEach(SimMember::reload);
    assertThat(pagesOfNextMinute()).isEmpty();

    resolve("shop/1");
    resolve("bank/1");
    assertThat(pagesOfNextMinute()).containsExactly("{}:{} -bank/1 -shop/1");
  }
}
