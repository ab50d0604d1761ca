package tocsin.jepsen.container;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.dockerjava.api.model.Bind;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.Container.ExecResult;
import org.testcontainers.containers.GenericContainer;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// Runs the image as the Prometheus Operator runs an `Alertmanager` resource: with its arguments,
/// paths and user, and a read-only root. See `deploy/README.md`.
@Tag("containers")
@Order(2)
@Jvms(2)
class OperatorContractIT {
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);
  private static final String CONFIG = "/etc/alertmanager/config_out/alertmanager.env.yaml";
  private static final String WEB = "/etc/alertmanager/web_config/web-config.yaml";

  private static String routing(String receiver) {
    return "route: {receiver: %1$s}\nreceivers: [{name: %1$s}]\n".formatted(receiver);
  }

  private static Path file(Path folder, String name, String text) throws IOException {
    Files.createDirectories(folder);
    return Files.writeString(folder.resolve(name), text);
  }

  @Test
  void theImageStartsWithTheOperatorsCommandLine(@TempDir Path folder) throws Exception {
    Containers.createWritable(folder);
    Path config = folder.resolve("out");
    Path web = folder.resolve("web");
    Path state = folder.resolve("state");
    file(config, "alertmanager.env.yaml", routing("first"));
    file(web, "web-config.yaml", "{}\n");
    Containers.createWritable(state);
    try (var pods = new Containers(Image.name(), 1)) {
      String address = pods.site().hosts().getFirst().address();
      GenericContainer<?> member = pods.join(0);
      member
          .withEnv("POD_IP", address)
          .withCommand(arguments(address))
          .withCreateContainerCmdModifier(command -> {
            command.withUser("1000:2000");
            Containers.confine(
                command.getHostConfig(),
                Bind.parse(config + ":/etc/alertmanager/config_out:ro"),
                Bind.parse(web + ":/etc/alertmanager/web_config:ro"),
                Bind.parse(state + ":/alertmanager"));
          });
      try (member) {
        member.start();
        assertServes(member, "http://" + address + ":9093", config);
      }
    }
  }

  /// The arguments that the operator passes for two replicas.
  private static String[] arguments(String address) {
    return new String[] {
      "--config.file=" + CONFIG,
      "--storage.path=/alertmanager",
      "--data.retention=120h",
      "--cluster.listen-address=[" + address + "]:9094",
      "--web.listen-address=:9093",
      "--web.route-prefix=/",
      "--cluster.label=monitoring/main",
      "--cluster.peer=alertmanager-main-0.alertmanager-operated:9094",
      "--cluster.peer=alertmanager-main-1.alertmanager-operated:9094",
      "--cluster.reconnect-timeout=5m",
      "--web.config.file=" + WEB,
    };
  }

  private static void assertServes(GenericContainer<?> member, String url, Path config)
      throws Exception {
    Waiting.until(
        "the readiness probe succeeds",
        START_TIMEOUT,
        () -> Http.get(URI.create(url + "/-/ready")).status() == 200);
    assertThat(Http.get(URI.create(url + "/-/healthy")).status()).isEqualTo(200);

    // The operator's reloader rewrites the file and requests a reload.
    file(config, "alertmanager.env.yaml", routing("second"));
    Http.post(URI.create(url + "/-/reload"), "").required();
    assertThat(Http.get(URI.create(url + "/api/v2/receivers")).body()).contains("second");

    ExecResult added =
        member.execInContainer(
            "amtool",
            "--alertmanager.url=http://localhost:9093",
            "silence",
            "add",
            "alertname=x",
            "--author=me",
            "--comment=by hand");
    assertThat(added.getExitCode()).as("%s", added).isZero();
    assertThat(Http.get(URI.create(url + "/api/v2/silences")).body()).contains("by hand");

    String metrics = Http.get(URI.create(url + "/metrics")).body();
    double heap =
        metrics
            .lines()
            .filter(line -> line.startsWith("jvm_memory_max_bytes{area=\"heap\"}"))
            .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
            .sum();
    assertThat(heap).isBetween(Containers.MEMORY * 0.4, Containers.MEMORY * 0.5);
    assertStopsCleanly(member);
  }

  private static void assertStopsCleanly(GenericContainer<?> member) {
    var docker = DockerClientFactory.instance().client();
    docker.stopContainerCmd(member.getContainerId()).withTimeout(60).exec();
    var state = docker.inspectContainerCmd(member.getContainerId()).exec().getState();
    assertThat(state.getExitCodeLong()).as(member.getLogs()).isZero();
  }

  @Test
  void theImageIsSmall() {
    Long size =
        DockerClientFactory.instance().client().inspectImageCmd(Image.name()).exec().getSize();
    assertThat(size).isLessThan(150_000_000L);
  }
}
