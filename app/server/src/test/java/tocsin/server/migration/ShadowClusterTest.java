package tocsin.server.migration;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.testkit.Await.eventually;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.net.FreePort;
import tocsin.server.fixture.Endpoint;
import tocsin.server.fixture.Installation;

/// Takes three members out of shadow mode one by one. Alertmanager gets no alerts, so every page is
/// Tocsin's.
@Tag("peers")
class ShadowClusterTest {
  @TempDir Path root;

  private final List<String> mesh =
      Stream.generate(() -> "127.0.0.1:" + FreePort.find()).limit(3).toList();

  @Test
  void aRollingRestartLosesNoPageEvenIfThePagingMemberStops() throws Throwable {
    try (var site = new Installation(root)) {
      Endpoint old = site.alertmanager("old");
      old.silence("Muted");
      Files.writeString(root.resolve("tocsin.yml"), "silences: {policy: {max_duration: 1m}}");
      String shadow = "--shadow.alertmanager-url=" + old.url();
      Endpoint a = start(site, 0, shadow);
      Endpoint b = start(site, 1, shadow);
      Endpoint c = start(site, 2, shadow);
      awaitMix(0, a, b, c);
      eventually(() -> assertThat(c.silences()).isEqualTo(old.silences()));
      a.fire("Recorded/1", "Muted/1");
      eventually(() -> assertThat(c.get("/api/tocsin/v1/shadow")).contains("Recorded"));

      site.stop(a);
      Endpoint paging = start(site, 0);
      awaitMix(1, paging, b, c);
      assertThat(b.get("/api/tocsin/v1/shadow")).contains("leaves all notifications to m0");
      eventually(() -> assertThat(paging.get("/")).contains("Mixed cluster", "m1, m2"));
      b.fire("A/1", "B/1", "C/1", "D/1", "E/1");
      eventually(() -> assertThat(site.pages()).hasSize(6));

      site.stop(paging);
      c.fire("Held/1");
      eventually(() -> assertThat(c.get("/api/tocsin/v1/outbox")).contains("Held"));
      site.stop(b);
      site.stop(c);
      awaitMix(0, start(site, 0), start(site, 1), start(site, 2));
      eventually(() ->
          assertThat(site.pages())
              .containsOnly(
                  "Recorded firing",
                  "A firing",
                  "B firing",
                  "C firing",
                  "D firing",
                  "E firing",
                  "Held firing"));
    }
  }

  @Test
  void aShadowMemberThatStartsWithoutItsPeersLeavesNotificationsToThem() throws Throwable {
    try (var site = new Installation(root)) {
      Files.writeString(root.resolve("tocsin.yml"), "{}");
      String shadow = "--shadow.alertmanager-url=" + site.alertmanager("old").url();
      Endpoint alone = start(site, 1, shadow, "--cluster.settle-timeout=1s");
      alone.fire("Early/1");
      eventually(() -> assertThat(alone.get("/api/tocsin/v1/outbox")).contains("Early"));
      assertThat(alone.get("/api/tocsin/v1/shadow"))
          .contains("Unreachable peers: 2")
          .doesNotContain("Early");

      start(site, 0, "--cluster.settle-timeout=1s");
      eventually(() -> assertThat(site.pages()).containsExactly("Early firing"));
    }
  }

  @Test
  void aShadowMemberWithoutPeerFlagsRemembersThatItHadPeers() throws Throwable {
    try (var site = new Installation(root)) {
      Files.writeString(root.resolve("tocsin.yml"), "{}");
      String shadow = "--shadow.alertmanager-url=" + site.alertmanager("old").url();
      Endpoint seed = site.tocsin(new Endpoint(FreePort.find()), "m0", mesh.get(0), shadow);
      Endpoint paging = start(site, 1, "--cluster.settle-timeout=1s");
      eventually(() -> assertThat(root.resolve("m0/member-peers")).hasContent("1"));
      site.stop(paging);
      site.stop(seed);

      site.tocsin(seed, "m0", mesh.get(0), shadow).fire("Early/1");
      eventually(() -> assertThat(seed.get("/api/tocsin/v1/outbox")).contains("Early"));
      start(site, 1, "--cluster.settle-timeout=1s");
      eventually(() -> assertThat(site.pages()).containsExactly("Early firing"));
    }
  }

  private Endpoint start(Installation site, int index, String... more) throws Exception {
    var flags = new ArrayList<>(List.of(more));
    flags.add("--cluster.peer-name=m" + index);
    flags.add("--tocsin.config=" + root.resolve("tocsin.yml"));
    mesh.forEach(peer -> flags.add("--cluster.peer=" + peer));
    return site.tocsin(
        new Endpoint(FreePort.find()), "m" + index, mesh.get(index), flags.toArray(String[]::new));
  }

  private static void awaitMix(int expected, Endpoint... members) throws Throwable {
    for (Endpoint member : members) {
      eventually(() -> {
        JsonNode cluster = member.json("/api/v2/status").path("cluster");
        assertThat(cluster.path("status").asText()).isEqualTo("ready");
        assertThat(cluster.path("peers")).hasSize(3);
        assertThat(
                member
                    .get("/metrics")
                    .lines()
                    .filter(line -> line.startsWith("tocsin_shadow_mixed")))
            .singleElement()
            .asString()
            .contains(" " + expected);
      });
    }
  }
}
