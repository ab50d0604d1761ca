package tocsin.server.ui.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tocsin.rules.RuleMemberView;
import tocsin.rules.SampleCoverage;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.api.tocsin.PeerProgress;

class ClusterOverviewTest {
  @Test
  void showsDifferingFilesMissingSamplesLagAndSkew() {
    var cluster =
        new ClusterStatus(
            "a",
            "ready",
            Stream.of("a", "b", "old")
                .map(name -> new ClusterStatus.Peer(name, name + ":9094"))
                .toList());
    var page =
        ClusterOverview.of(
                cluster,
                List.of(
                    new RuleMemberView(
                        "a", "11111111", "33333333", SampleCoverage.ALL, 1, List.of()),
                    new RuleMemberView(
                        "b", "22222222", "33333333", SampleCoverage.NONE, 0, List.of("r.yml;g"))))
            .with(
                List.of(
                    new PeerProgress(
                        "b",
                        Duration.ofMillis(-1250),
                        Duration.ofMillis(2500),
                        3,
                        List.of("alerts"))),
                List.of());
    assertThat(page.rulesDiffer()).isTrue();
    assertThat(page.routingDiffers()).isFalse();
    assertThat(page.members().get(1).configuration())
        .contains(
            new ClusterOverview.Configuration(
                "22222222", "33333333", "catching up", 0, List.of("r.yml;g")));
    assertThat(page.members().get(2).configuration()).isEmpty();
    assertThat(page.members().get(0).progress()).isEmpty();
    assertThat(page.members().get(1).progress())
        .contains(new ClusterOverview.Progress("2.5s, 3 changes waiting", "-1.250s", "alerts"));
  }
}
