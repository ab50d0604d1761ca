package tocsin.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.time.Duration;
import java.util.ArrayList;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import tocsin.server.configs.ConfigService;
import tocsin.server.configs.Tenant;
import tocsin.server.member.Member;

/// A client uploads a rule group as soon as a member listens, and so reports that it is ready.
final class FirstRequestTest {
  private static final String ROUTES =
      """
      route: {receiver: pager, group_by: [alertname]}
      receivers: [{name: pager, webhook_configs: [{url: 'http://pager'}]}]
      """;

  @Test
  void aMemberWithoutPeersAcceptsTheGroupAndPages() {
    try (SimCluster cluster = cluster(1)) {
      var pages = new ArrayList<String>();
      cluster.setup.deliverTo(
          (_, sent) -> pages.add(sent.alerts().getFirst().labels().get("alertname")));
      cluster.setup.firstRequest = FirstRequestTest::upload;
      cluster.startAll();
      cluster.time.advance(Duration.ofMinutes(3));

      assertThat(pages).containsExactly("Uploaded");
    }
  }

  @Test
  void aMemberThatLacksTheStateOfItsPeersRefusesIt() {
    try (SimCluster cluster = cluster(3)) {
      var refusals = new ArrayList<String>();
      cluster.setup.firstRequest =
          member -> refusals.add(catchThrowable(() -> upload(member)).getMessage());
      cluster.start("a");
      cluster.time.advance(Duration.ofSeconds(10));

      assertThat(refusals).singleElement().asString().contains("still joining");
    }
  }

  private static SimCluster cluster(int members) {
    var cluster = new SimCluster(new SplittableRandom(1), members);
    cluster.setup.configuration = SimSetup.configuration(ROUTES, "{}", "groups: []");
    return cluster;
  }

  private static void upload(Member member) throws InterruptedException {
    var _ =
        member
            .storedConfigs()
            .upload(
                Tenant.DEFAULT,
                "hosts",
                "{name: first, rules: [{alert: Uploaded, expr: vector(1)}]}",
                ConfigService.Edit.by("deploy"));
  }
}
