package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.jepsen.deploy.ChartTest.CHART;
import static tocsin.jepsen.deploy.ChartTest.DEPLOY;
import static tocsin.jepsen.deploy.ChartTest.assertValidArguments;
import static tocsin.jepsen.deploy.ChartTest.member;
import static tocsin.jepsen.deploy.ChartTest.objects;
import static tocsin.jepsen.deploy.ChartTest.ofKind;
import static tocsin.jepsen.deploy.ChartTest.only;
import static tocsin.jepsen.deploy.ChartTest.pods;

import com.fasterxml.jackson.databind.JsonNode;
import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.HTTPHeader;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.cli.Cli;
import tocsin.version.Version;

/// Names, volumes, templates and backups, and the values for kube-prometheus-stack.
class ChartOperationsTest {
  private static final Path STACK = DEPLOY.resolve("kube-prometheus-stack");

  @TempDir Path folder;

  private static String text(Path chart, String release, Path values) {
    return new Helm(chart)
        .template()
        .withName(release)
        .withNamespace("ops")
        .withValuesFile(values)
        .call();
  }

  private Path file(String values) throws IOException {
    return Files.writeString(folder.resolve("values.yaml"), values);
  }

  private List<Object> render(String values) throws IOException {
    return objects(text(CHART, "tocsin", file(values)));
  }

  private static List<Object> stack(String values) {
    return objects(
        text(DEPLOY.resolve("trial/stack"), "kube-prometheus-stack", STACK.resolve(values)));
  }

  private static JsonNode json(Path file) throws IOException {
    return (JsonNode) objects(Files.readString(file)).getFirst();
  }

  @Test
  void withAnotherNameOnlyLabelsHaveThatOfTheRelease() throws IOException {
    Path values =
        file(
            Files.readString(DEPLOY.resolve("trial/secured.yaml"))
                + "fullnameOverride: pager\n"
                + "fullnameConfirmed: true\n"
                + "cluster: {generateSecret: true}");
    assertThat(text(CHART, "original", values).lines().filter(line -> line.contains("original")))
        .isNotEmpty()
        .allMatch(line -> line.contains("app.kubernetes.io/instance"));
  }

  @Test
  void templatesArriveUnchangedAndAreLoadedAfterTheListedOnes() throws IOException {
    var objects =
        render(
            "{alertmanager: {templates: [/own]}, templates: {a.tmpl: \"  {{ .A"
                + " }}\\t\\\"é\\n\\n\", b: null}}");
    var files = only(objects, Secret.class).getFirst().getStringData();
    assertThat(files).containsEntry("a.tmpl", "  {{ .A }}\t\"é\n\n").doesNotContainKey("b");
    assertThat(files.get("alertmanager.yml")).endsWith("- /own\n- /etc/tocsin/a.tmpl\n");
  }

  @ParameterizedTest
  @CsvSource({
    "true, null, 30, 6442450944",
    "{}, 0, 0, 6442450944",
    "{sizeLimit: 1G}, 5, 5, 600000000"
  })
  void anEmptyDirReplacesTheClaims(String emptyDir, String wait, int seconds, long retention)
      throws IOException {
    var objects =
        render("{storage: {emptyDir: %s}, minReadySeconds: %s}".formatted(emptyDir, wait));
    var members = only(objects, StatefulSet.class).getFirst().getSpec();
    assertThat(members.getVolumeClaimTemplates()).isEmpty();
    assertThat(members.getMinReadySeconds()).isEqualTo(seconds);
    assertThat(pods(objects).getSpec().getVolumes().getFirst().getEmptyDir()).isNotNull();
    assertThat(member(objects).getArgs()).contains("--storage.samples.retention-size=" + retention);
    assertValidArguments(member(objects));
  }

  @Test
  void onlyTheWebServiceIsExposed() throws IOException {
    var services =
        only(
            render(
                "service: {type: LoadBalancer, nodePort: 30903, annotations: {a:"
                    + " 1}, labels: {b: c}, loadBalancerSourceRanges:"
                    + " [10.0.0.0/8]}\nproxyHasLogin: true"),
            Service.class);
    assertThat(services)
        .extracting(each -> each.getSpec().getType())
        .containsExactly(null, "LoadBalancer");
    Service web = services.getLast();
    assertThat(web.getSpec().getPorts().getFirst().getNodePort()).isEqualTo(30903);
    assertThat(web.getSpec().getLoadBalancerSourceRanges()).containsExactly("10.0.0.0/8");
    assertThat(web.getMetadata().getAnnotations()).containsEntry("a", "1");
    assertThat(web.getMetadata().getLabels()).containsEntry("b", "c");
  }

  @ParameterizedTest
  @CsvSource({"{}, true", "keepLastValidConfig: null, true", "keepLastValidConfig: false, false"})
  void membersKeepTheirConfigurationByDefault(String values, boolean keeps) throws IOException {
    assertThat(member(render(values)).getArgs().contains("--config.keep-last-valid"))
        .isEqualTo(keeps);
    assertThat(member(render(values)).getArgs().contains("--no-config.keep-last-valid"))
        .isEqualTo(values.endsWith("false"));
  }

  @Test
  void aSlowStartIsNeitherReadyNorRestarted() throws IOException {
    var member = member(render("{}"));
    // By these flags, a member knows that it has a startup probe, and keeps its ports closed.
    assertThat(member.getArgs())
        .contains("--cluster.label=ops/tocsin", "--cluster.peer=tocsin:9094");
    var startup = member.getStartupProbe();
    assertThat(startup.getPeriodSeconds() * startup.getFailureThreshold()).isEqualTo(1800);
    assertThat(member.getReadinessProbe().getHttpGet().getHttpHeaders())
        .containsExactly(new HTTPHeader("X-Tocsin-Probe", "started"));
    assertThat(member.getStartupProbe().getHttpGet().getHttpHeaders()).isEmpty();
    assertThat(member.getLivenessProbe().getHttpGet().getHttpHeaders()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"null, ''", "true, --samples", "false, --samples=false"})
  void aBackupHasTheSamplesUnlessTheValueSaysNo(String value, String flag) throws IOException {
    var objects = render("backup: {enabled: true, samples: " + value + "}");
    JsonNode pod = ofKind(objects, "CronJob").getFirst().at("/spec/jobTemplate/spec/template");

    assertThat(pod.at("/spec/containers/0/args").valueStream().map(JsonNode::asText))
        .filteredOn(argument -> argument.contains("samples"))
        .isEqualTo(flag.isEmpty() ? List.of() : List.of(flag));
  }

  @Test
  void aBackupReachesTheMembersWithoutCountingAsOne() throws IOException {
    var objects =
        render(
            "{backup: {enabled: true, samples: true, existingClaim: own}, routePrefix:"
                + " /am, networkPolicy: {enabled: true, from: [{podSelector: {}}]}}");
    JsonNode pod = ofKind(objects, "CronJob").getFirst().at("/spec/jobTemplate/spec/template");
    String[] arguments =
        pod.at("/spec/containers/0/args")
            .valueStream()
            .map(JsonNode::asText)
            .toArray(String[]::new);
    assertThat(arguments).contains("--alertmanager.url=http://tocsin-web.ops.svc:9093/am");
    assertThat(
            Cli.definition("tocsin").parseArgs(arguments).subcommand().hasMatchedOption("--keep"))
        .isTrue();
    JsonNode policy = ofKind(objects, "NetworkPolicy").getFirst().path("spec");
    assertThat(pod.at("/metadata/labels"))
        .isEqualTo(policy.at("/ingress/1/from/1/podSelector/matchLabels"))
        .isNotEqualTo(policy.at("/podSelector/matchLabels"));
    assertThat(ofKind(objects, "PersistentVolumeClaim")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "templates: {tocsin.yml: a}|name of a template",
        "templates: {a/b.tmpl: a}|name of a template",
        "templates: [a.tmpl]|mapping from file names",
        "templates: {a.tmpl: [a]}|must be a string",
        "service: ClusterIP|must be a mapping",
        "service: {type: Nodeport}|it must be ClusterIP",
        "service: {loadBalancerSourceRanges: [10.0.0.0/8]}|needs service.type",
        "minReadySeconds: 10s|number of seconds",
        "storage: {emptyDir: 'no'}|storage.emptyDir",
        "backup: true|must be a mapping",
        "replicaCount: 2|is unknown",
        "service: {nodePort: 30903}|needs service.type",
        "fullnameOverride: My_Pager|fullnameOverride",
        "fullnameOverride: pager|empty volumes",
        "backup: {enabled: maybe}|backup.enabled"
      })
  void anUnusableValueIsNamedAndFailsOnlyAStrictRendering(String values, String message)
      throws IOException {
    String manifest = text(CHART, "tocsin", file(values));

    assertThat(manifest.lines())
        .anyMatch(line -> line.startsWith("# WARNING") && line.contains(message));
    assertThat(objects(manifest)).isEqualTo(render("strictValues: true"));
    assertThatThrownBy(() -> render(values + "\nstrictValues: true")).hasMessageContaining(message);
  }

  @ParameterizedTest
  @CsvSource({"webConfig: {basic_auth_users: {a: b}}, httpConfigSecret"})
  void aBackupThatCannotWorkKeepsItsCronJobAndGetsAWarning(String values, String message)
      throws IOException {
    assertThat(text(CHART, "tocsin", file(values + "\nbackup: {enabled: true}")))
        .contains(message, "kind: CronJob");
    assertThatThrownBy(() -> render(values + "\nbackup: {enabled: true}\nstrictValues: true"))
        .hasMessageContaining(message);
  }

  @Test
  void theOperatorGetsThisImageAndTheCompatibleVersion() throws IOException {
    assertThat(
            json(STACK.resolve("operator.yaml"))
                .at("/alertmanager/alertmanagerSpec/version")
                .asText())
        .isEqualTo("v" + Version.ALERTMANAGER);
    var member = member(stack("operator.yaml"));
    assertThat(member.getImage()).isEqualTo("tocsin:" + Version.TOCSIN);
    assertThat(member.getArgs())
        .as("the routes' Secret may have no tocsin.yml")
        .contains("--tocsin.config.optional");
    assertValidArguments(member);
  }

  @Test
  void theChartAndTheStackNameEachOthersObjects() throws IOException {
    var own = objects(text(CHART, "tocsin", STACK.resolve("beside.yaml")));
    String routes =
        only(stack("beside-stack.yaml"), Secret.class).getFirst().getMetadata().getName();
    assertThat(pods(own).getSpec().getVolumes())
        .filteredOn(
            each -> each.getName().equals(member(own).getVolumeMounts().getLast().getName()))
        .extracting(each -> each.getSecret().getSecretName())
        .containsExactly(routes);
    JsonNode endpoint =
        json(STACK.resolve("beside-stack.yaml"))
            .at("/prometheus/prometheusSpec/alertingEndpoints/0");
    Service web = only(own, Service.class).getLast();
    assertThat(endpoint.path("name").asText()).isEqualTo(web.getMetadata().getName());
    assertThat(endpoint.path("port").asText())
        .isEqualTo(web.getSpec().getPorts().getFirst().getName());
  }
}
