package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.jepsen.process.Namespaces;
import tocsin.jepsen.process.Waiting;

/// The command of the high availability guide, on three hosts that each have Docker's bridge and
/// resolve their own name to 127.0.1.1.
@Tag("namespaces")
@Jvms(3)
final class AdvertisedAddressIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final List<Integer> ALL = List.of(0, 1, 2);
  private static final String BRIDGE = "172.17.0.1";
  private static final String FAILED = "alertmanager_cluster_failed_peers";
  private static final String LAG = "tocsin_mesh_replication_lag_seconds{map=\"silences\"}";

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  private final Map<Integer, Daemon> members = new HashMap<>();
  private Optional<Namespaces> network = Optional.empty();
  private int silences;

  @BeforeEach
  void createHosts() throws IOException {
    assertThat(Namespaces.impossible()).as("missing prerequisite").isEmpty();
    network = Optional.of(new Namespaces(ALL.size()));
    for (int member : ALL) {
      ip(member, "link add docker0 up type veth peer name container");
      ip(member, "link set container up");
      ip(member, "address add " + BRIDGE + "/16 dev docker0");
      var names = new ArrayList<>(List.of("127.0.0.1 localhost"));
      ALL.forEach(i -> names.add((i == member ? "127.0.1.1" : host(i).address()) + " tocsin-" + i));
      Files.write(host(member).names().orElseThrow(), names);
    }
    Files.writeString(folder.resolve("secret"), "the secret of this test's cluster");
    Files.writeString(
        folder.resolve("alertmanager.yml"), "{route: {receiver: a}, receivers: [{name: a}]}");
  }

  @AfterEach
  void removeHosts() {
    members.values().forEach(Daemon::killHard);
    network.ifPresent(Namespaces::close);
  }

  @Test
  void membersFormAClusterAndReportOneThatAdvertisesTheBridge() {
    ALL.forEach(member -> start(member));
    shareASilence(0);
    ALL.forEach(this::awaitHealthy);

    start(2, "--cluster.advertise-address=" + BRIDGE + ":9094");
    Waiting.until(
        "both sides name the cause",
        TIMEOUT,
        () ->
            reasons(0).equals(List.of("leads_to_self"))
                && reasons(2).equals(List.of("no_reply", "no_reply"))
                && cluster(0).path("members").size() == 1
                && metric(0, LAG) > 0);
    // Seeds are dialled every five seconds.
    for (int i = 0; i < 12; i++) {
      assertThat(cluster(0).path("members")).hasSize(1);
      assertThat(metric(0, FAILED)).isEqualTo(1);
      assertThat(metric(2, FAILED)).isEqualTo(2);
      assertThat(metric(0, LAG)).isPositive();
      Waiting.pause(Duration.ofMillis(500));
    }
    assertThat(Http.get(uri(0, "/cluster")).body()).contains("leads back to this member");
    assertThat(folder.resolve("0.log")).content().containsOnlyOnce("reason=leads_to_self");
  }

  /// The members begin on a second, working network.
  @Test
  void aRollingRestartChangesEachMembersAddress() {
    for (int member : ALL) {
      ip(member, "link add eth1 index 1000000 up type veth peer name switch");
      ip(member, "link set switch up");
      ip(member, "address add 192.168.77." + (member + 1) + "/32 dev eth1");
      ip(member, "route add 192.168.77.0/24 dev eth0");
      start(member, "--cluster.advertise-address=192.168.77." + (member + 1) + ":9094");
    }
    shareASilence(0);
    assertThat(addresses(0)).containsExactly("192.168.77.2:9094", "192.168.77.3:9094");

    for (int member : ALL) {
      start(member);
      shareASilence(member);
      int next = (member + 1) % ALL.size();
      shareASilence(next);
      assertThat(addresses(next)).contains(host(member).address() + ":9094");
      ALL.subList(0, member + 1).forEach(this::awaitHealthy);
    }
  }

  /// Starts or restarts a member.
  private void start(int member, String... flags) {
    var line = new ArrayList<>(Launcher.command());
    line.add("--config.file=" + folder.resolve("alertmanager.yml"));
    line.add("--storage.path=" + folder.resolve("data-" + member));
    line.add("--cluster.secret-file=" + folder.resolve("secret"));
    line.add("--cluster.peer-name=tocsin-" + member);
    ALL.forEach(peer -> line.add("--cluster.peer=tocsin-" + peer + ":9094"));
    line.addAll(List.of(flags));
    var daemon =
        new Daemon(
            "tocsin-" + member,
            folder.resolve(member + ".log"),
            host(member).command(line),
            Map.of("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1"));
    Optional.ofNullable(members.put(member, daemon)).ifPresent(Daemon::terminate);
    daemon.start();
  }

  private void shareASilence(int through) {
    Waiting.until(
        "the members have met",
        TIMEOUT,
        () -> ALL.stream().allMatch(member -> addresses(member).size() == 2));
    Instant now = Instant.now();
    String silence =
        """
        {"matchers": [{"name": "n", "value": "%d", "isRegex": false}],
         "startsAt": "%s", "endsAt": "%s", "createdBy": "test", "comment": "test"}
        """
            .formatted(++silences, now, now.plus(Duration.ofHours(1)));
    Http.post(uri(through, "/api/v2/silences"), silence).required();
    for (int member : ALL) {
      Waiting.until(
          "member " + member + " has every silence",
          TIMEOUT,
          () -> Http.get(uri(member, "/api/v2/silences")).required().json().size() == silences);
    }
  }

  private void awaitHealthy(int member) {
    Waiting.until(
        "member " + member + " misses no peer",
        TIMEOUT,
        () -> metric(member, FAILED) == 0 && reasons(member).isEmpty());
  }

  private List<String> addresses(int member) {
    return cluster(member).path("members").findValuesAsText("address");
  }

  private List<String> reasons(int member) {
    return cluster(member).path("unreachable").findValuesAsText("reason");
  }

  private JsonNode cluster(int member) {
    return Http.get(uri(member, "/api/tocsin/v1/cluster")).required().json();
  }

  private double metric(int member, String series) {
    return Http.get(uri(member, "/metrics"))
        .body()
        .lines()
        .filter(line -> line.startsWith(series + " "))
        .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
        .findFirst()
        .orElseThrow();
  }

  private URI uri(int member, String path) {
    return URI.create("http://" + host(member).address() + ":9093" + path);
  }

  private void ip(int member, String arguments) {
    Commands.run(host(member).command(List.of(("ip " + arguments).split(" ", -1)))).required();
  }

  private Host host(int member) {
    return network.orElseThrow().site().hosts().get(member);
  }
}
