package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.rules.SampleSink.Sample;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Tenant;

/// `source_tenants` and `paused` on three whole members.
@Tag("long")
final class TenantRulesTest {
  private static final Duration SCRAPE = Duration.ofSeconds(15);

  private final SimCluster cluster = new SimCluster(new SplittableRandom(1), 3);
  private final List<Alert> sent = new ArrayList<>();

  @BeforeEach
  void start() {
    cluster.setup.hasTenants = true;
    cluster.setup.configuration =
        SimSetup.configuration(
            "{scopes: {label: tenant, allow: {source_tenants: [ops]}}}", "groups: []");
    cluster.setup.alertmanagers = sent::addAll;
    cluster.startAll();
    pass(2);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  private SimMember any() {
    return cluster.live().values().iterator().next();
  }

  private void pass(int scrapes) {
    for (int i = 0; i < scrapes; i++) {
      long now = cluster.time.now().toEpochMilli();
      var _ =
          any()
              .write(
                  Stream.of("shop", "bank", "other", "ops")
                      .map(tenant ->
                          new Sample(Labels.of("__name__", "up", "tenant", tenant), now, 1))
                      .toList());
      cluster.time.advance(SCRAPE);
    }
  }

  private void upload(String keys, String rules) {
    String group = "{name: g, interval: 15s, %s, rules: [%s]}".formatted(keys, rules);
    var edit = new ConfigService.Edit("ann", Optional.empty(), _ -> true);
    var _ =
        any()
            .call(() -> any().member().storedConfigs().upload(new Tenant("ops"), "n", group, edit));
  }

  private List<Sample> recorded(String metric) {
    return any()
        .read(
            Matcher.equal("__name__", metric), cluster.time.now().minusSeconds(30).toEpochMilli());
  }

  @Test
  void aGroupReadsItsSourceTenantsAndWritesToItsOwn() {
    String rules =
        """
        {record: total, expr: sum(up)},
        {record: of_bank, expr: 'up{__tenant_id__=~"bank|other"}'},
        {alert: Up, expr: up, annotations: {text: '{{ $labels.__tenant_id__ }} of {{ query "count(up)" | first | value }}'}}
        """;
    upload("source_tenants: [shop, bank]", rules);
    pass(4);

    assertThat(recorded("total"))
        .isNotEmpty()
        .allMatch(each -> each.value() == 2 && each.labels().get("tenant").equals("ops"));
    assertThat(recorded("of_bank"))
        .extracting(Sample::labels)
        .containsOnly(Labels.of("__name__", "of_bank", "__tenant_id__", "bank", "tenant", "ops"));
    assertThat(sent)
        .allMatch(alert -> alert.labels().get("tenant").equals("ops"))
        .extracting(alert -> alert.annotations().get("text"))
        .containsOnly("shop of 2", "bank of 2");

    upload("source_tenants: [other]", rules);
    pass(4);
    assertThat(recorded("total")).extracting(Sample::value).containsOnly(1.0);
  }

  @Test
  void aPausedGroupLetsItsAlertsExpireAndRecordsNothingUntilItIsResumed() {
    String rules = "{record: total, expr: sum(up)}, {alert: Up, expr: up}";
    upload("paused: false", rules);
    pass(3);
    assertThat(sent.getLast().isResolved(cluster.time.now())).isFalse();

    upload("paused: true", rules);
    pass(20);
    assertThat(sent.getLast().isResolved(cluster.time.now())).isTrue();
    assertThat(recorded("total")).isEmpty();

    upload("paused: false", rules);
    pass(3);
    assertThat(sent.getLast().isResolved(cluster.time.now())).isFalse();
    assertThat(recorded("total")).isNotEmpty();
  }
}
