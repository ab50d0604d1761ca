package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.marcnuri.helm.Helm;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;
import tocsin.net.FreePort;

/// Follows the Kubernetes tutorial without Kubernetes: the containers of one pod of the chart run
/// as processes, against a mock API. `deploy/trial/run teams` follows it on a real cluster.
@Tag("long")
@Jvms(3)
final class KubernetesTutorialIT {
  private static final Path ROOT = Path.of(System.getProperty("tocsin.root"));
  private static final Pattern FENCE = Pattern.compile("(?ms)^```(\\w+)\n(.*?)^```$");

  /// The events are printed as their messages, with the reason beside them.
  private static final String STAND_INS =
      """
      tocsin() { %s "$@"; }
      helm() { :; }
      kubectl() {
        case "$*" in
          apply*) shift; while [ $# -gt 0 ]; do curl -sf --data-binary "@$2" "$API/apply"; shift 2; done ;;
          *"get events") curl -sf "$API/api/v1/namespaces/$2/events" | sed 's/\\\\"/"/g' ;;
        esac
      }
      """;

  private final String address = "127.0.0.1:" + FreePort.find();
  private final List<String> expected = new ArrayList<>();

  @TempDir Path folder;

  @Test
  void eachTeamGetsItsOwnPageOnce() throws Exception {
    String script = saveFiles();
    Map<String, JsonNode> chart = render();
    JsonNode containers = chart.get("StatefulSet").at("/spec/template/spec/containers");
    try (var api = new MockKubernetes();
        Daemon server = container(containers.get(0), serverFlags());
        Daemon sidecar =
            container(
                containers.get(1),
                // Only the watch can make a change apply in time.
                List.of("--kubernetes.url=" + api.url(), "--interval=1h"))) {
      server.start();
      sidecar.start();
      assertThat(run(script, api)).as(sidecar.output() + server.output()).contains(expected);
      assertThat(Http.get(URI.create("http://" + address + "/api/tocsin/v1/inbox")).json())
          .map(page -> page.path("receiver").asText())
          .containsExactly("bank/team/chat", "shop/team/pager");
    }
  }

  /// Returns the page's commands.
  private String saveFiles() throws IOException {
    String page =
        Files.readString(ROOT.resolve("docs/tutorials/kubernetes-teams.md"))
            .replaceAll("(127.0.0.1|tocsin-0.tocsin.monitoring):9093", address);
    String launcher = Launcher.command().stream().collect(Collectors.joining("' '", "'", "'"));
    var script = new StringBuilder(STAND_INS.formatted(launcher));
    for (MatchResult block : FENCE.matcher(page).results().toList()) {
      String text = block.group(2);
      switch (block.group(1)) {
        case "yaml" -> save(text.lines().findFirst().orElseThrow().substring(2), text);
        case "sh" -> script.append(text);
        default -> expected.add(text.strip());
      }
    }
    return script.toString();
  }

  private void save(String name, String text) throws IOException {
    Files.createDirectories(folder.resolve(name).getParent());
    Files.writeString(folder.resolve(name), text);
  }

  /// The chart's objects by kind. The files of its Secret are saved where the pod has them.
  private Map<String, JsonNode> render() throws IOException {
    String yaml =
        new Helm(ROOT.resolve("deploy/helm/tocsin"))
            .template()
            .withName("tocsin")
            .withNamespace("monitoring")
            .withValuesFile(folder.resolve("values.yaml"))
            .call();
    var objects = new HashMap<String, JsonNode>();
    for (Object each : new Load(LoadSettings.builder().build()).loadAllFromString(yaml)) {
      JsonNode object = new ObjectMapper().valueToTree(each);
      objects.put(object.path("kind").asText(), object);
    }
    for (var file : objects.get("Secret").path("stringData").properties()) {
      save("etc/tocsin/" + file.getKey(), inFolder(file.getValue().asText()));
    }
    return objects;
  }

  private String inFolder(String text) {
    return text.replaceAll("(?<=[= ])/(?=etc/|data|run/)", folder + "/");
  }

  private List<String> serverFlags() {
    return List.of("--web.listen-address=" + address, "--cluster.listen-address=");
  }

  /// Replaces the flags that need a pod.
  private Daemon container(JsonNode container, List<String> replacements) {
    var command = new ArrayList<>(Launcher.command());
    for (JsonNode argument : container.path("args")) {
      if (!argument.asText().matches("--(cluster\\.|http\\.|kubernetes\\.url|interval).*")) {
        command.add(inFolder(argument.asText()));
      }
    }
    command.addAll(replacements);
    String name = container.path("name").asText();
    return new Daemon(name, folder.resolve(name + ".log"), command);
  }

  private String run(String script, MockKubernetes api) throws IOException, InterruptedException {
    Path output = folder.resolve("output.txt");
    var builder =
        new ProcessBuilder("bash", "-ec", script)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("API", api.url());
    Process shell = builder.start();
    if (!shell.waitFor(5, TimeUnit.MINUTES)) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.destroyForcibly();
    }
    assertThat(shell.waitFor()).as(Files.readString(output)).isZero();
    return Files.readString(output);
  }
}
