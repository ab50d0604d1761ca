package tocsin.inhibit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.alerts.Tracked;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;

/// Which alerts are exempt from inhibition, because they inhibit each other.
final class CycleTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private static Alert alert(int ageSeconds, String... labels) {
    return new Alert(
        Labels.of(labels), Labels.EMPTY, NOW.minusSeconds(ageSeconds), Instant.MAX, NOW, "", false);
  }

  private static InhibitRule rule(String source, String target, String... equal) {
    return new InhibitRule("", named(source), named(target), List.of(equal));
  }

  private static List<Matcher> named(String name) {
    return name.isEmpty() ? List.of() : List.of(Matcher.equal("alertname", name));
  }

  private static List<Alert> unmuted(Inhibitor inhibitor, List<Alert> alerts) {
    alerts.forEach(each -> inhibitor.observe(new Tracked(each), NOW));
    return alerts.stream().filter(each -> inhibitor.muting(each.labels(), NOW).isEmpty()).toList();
  }

  @Test
  void theMostSevereAndThenTheOldestIsChosen() {
    var inhibitor = new Inhibitor(List.of(rule("Power", "", "site"), rule("Uplink", "", "site")));
    Alert oldest = alert(9, "alertname", "Power", "severity", "warning");
    Alert chosen = alert(5, "alertname", "Uplink", "severity", "critical");
    Alert younger = alert(1, "alertname", "Power", "severity", "critical");
    Alert shop = alert(20, "alertname", "Shop", "severity", "critical");

    assertThat(unmuted(inhibitor, List.of(oldest, chosen, younger, shop))).containsExactly(chosen);
    assertThat(inhibitor.muting(oldest.labels(), NOW)).contains(chosen.fingerprint());
  }

  @Test
  void aRuleThatOnlyHidesItsTargetClosesNoCycle() {
    var inhibitor =
        new Inhibitor(List.of(rule("InfoInhibitor", "Info"), rule("", "InfoInhibitor")));
    List<Alert> alerts =
        List.of(alert(1, "alertname", "Info"), alert(1, "alertname", "InfoInhibitor"));

    assertThat(unmuted(inhibitor, alerts)).isEmpty();
  }

  @Test
  void noCycleLiftsAMarker() {
    var inhibitor =
        new Inhibitor(List.of(rule("Maintenance", "", "host"), rule("Down", "", "host")));
    Alert marker = alert(9, "alertname", "Maintenance", "severity", "Info", "host", "a");
    Alert planned = alert(5, "alertname", "Down", "severity", "critical", "host", "a");
    Alert other = alert(5, "alertname", "Down", "severity", "critical", "host", "b");

    assertThat(unmuted(inhibitor, List.of(marker, planned, other))).containsExactly(other);
  }

  /// The reference is the transitive closure of all pairs. Large cases reuse their searches.
  @Test
  void randomRulesOfTeamsLeaveOneAlertOfEachRoot() {
    int cycles = 0;
    for (int seed = 0; seed < 400; seed++) {
      var random = new Random(seed);
      List<InhibitRule> rules =
          IntStream.range(0, 2 + random.nextInt(5)).mapToObj(_ -> randomRule(random)).toList();
      var alerts = new ArrayList<Alert>();
      for (int i = seed % 20 == 0 ? 150 : 2 + random.nextInt(8); i > 0; i--) {
        alerts.add(
            alert(
                random.nextInt(3),
                "alertname",
                "A" + random.nextInt(4),
                "site",
                "s" + random.nextInt(2),
                "team",
                "t" + random.nextInt(2),
                "n",
                "n" + i));
      }
      boolean[][] leads = closure(rules, alerts);
      var expected = new ArrayList<Alert>();
      for (int i = 0; i < alerts.size(); i++) {
        int target = i;
        int[] above = IntStream.range(0, alerts.size()).filter(j -> leads[j][target]).toArray();
        boolean isRoot = IntStream.of(above).allMatch(j -> leads[target][j]);
        if (isRoot
            && IntStream.of(above)
                .allMatch(j -> Cycle.ORDER.compare(alerts.get(target), alerts.get(j)) <= 0)) {
          expected.add(alerts.get(i));
          cycles += above.length > 0 ? 1 : 0;
        }
      }
      Collections.shuffle(alerts, random);

      assertThat(unmuted(new Inhibitor(rules), alerts))
          .as("seed %d", seed)
          .containsExactlyInAnyOrderElementsOf(expected);
    }
    assertThat(cycles).isGreaterThan(50);
  }

  private static InhibitRule randomRule(Random random) {
    String target = random.nextInt(3) == 0 ? "" : "A" + random.nextInt(4);
    String[] equal = random.nextBoolean() ? new String[] {"site"} : new String[0];
    InhibitRule rule = rule("A" + random.nextInt(4), target, equal);
    return random.nextBoolean() ? rule : rule.withOwnTeamOnly(Matcher.equal("team", "t0"));
  }

  private static boolean[][] closure(List<InhibitRule> rules, List<Alert> alerts) {
    int size = alerts.size();
    var leads = new boolean[size][size];
    for (int i = 0; i < size * size; i++) {
      Labels from = alerts.get(i / size).labels();
      Labels to = alerts.get(i % size).labels();
      leads[i / size][i % size] = rules.stream().anyMatch(rule -> rule.inhibits(from, to));
    }
    for (int via = 0; via < size; via++) {
      for (int i = 0; i < size * size; i++) {
        leads[i / size][i % size] |= leads[i / size][via] && leads[via][i % size];
      }
    }
    return leads;
  }

  @Test
  void theWorkForALargeCycleIsLinearWhileTimePassesAndAlertsArrive() {
    var asked = new AtomicInteger();
    var inhibitor =
        new Inhibitor(
            List.of(rule("Power", ""), rule("Uplink", "")),
            _ -> asked.incrementAndGet() < 0,
            Cycle::hasMarkerSeverity,
            cycle -> Collections.min(cycle, Cycle.ORDER));
    List<Alert> alerts =
        IntStream.range(0, 10_000)
            .mapToObj(
                i -> alert(10_000 - i, "alertname", i % 2 == 0 ? "Power" : "Uplink", "n", "n" + i))
            .toList();
    alerts.forEach(each -> inhibitor.observe(new Tracked(each), NOW));
    var unmuted = new ArrayList<Alert>();
    Instant at = NOW;
    for (Alert each : alerts) {
      at = at.plusNanos(200_000);
      inhibitor.observe(new Tracked(each), at);
      if (inhibitor.muting(each.labels(), at).isEmpty()) {
        unmuted.add(each);
      }
    }

    assertThat(unmuted).containsExactly(alerts.getFirst());
    assertThat(asked.get()).isLessThan(5 * alerts.size());
  }
}
