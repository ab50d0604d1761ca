package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.JacksonAnnotationIntrospector;
import com.marcnuri.helm.Helm;
import com.marcnuri.helm.LintResult;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.config.settings.Settings;
import tocsin.jepsen.process.Commands;
import tocsin.server.cli.Cli;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.CommandLineReader.Request;
import tocsin.version.Version;
import tocsin.yaml.Problems;

/// Renders the chart with Helm's library. Core objects are parsed strictly, as the Kubernetes API
/// would; `deploy/trial/run` submits the others to a real one.
class ChartTest {
  static final Path DEPLOY = Path.of(System.getProperty("tocsin.root"), "deploy");
  static final Path CHART = DEPLOY.resolve("helm/tocsin");
  private static final Map<String, Class<?>> KINDS =
      Map.of(
          "Service", Service.class,
          "ConfigMap", ConfigMap.class,
          "Secret", Secret.class,
          "StatefulSet", StatefulSet.class,
          "PodDisruptionBudget", PodDisruptionBudget.class);
  private static final ObjectMapper STRICT =
      new ObjectMapper()
          .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .setAnnotationIntrospector(
              new JacksonAnnotationIntrospector() {
                @Override
                public Boolean hasAnySetter(Annotated each) {
                  return false;
                }
              });

  @TempDir Path folder;

  static List<Object> objects(String yaml) {
    var objects = new ArrayList<>();
    for (Object each : new Load(LoadSettings.builder().build()).loadAllFromString(yaml)) {
      if (each instanceof Map<?, ?> document) {
        Class<?> kind = KINDS.getOrDefault(String.valueOf(document.get("kind")), JsonNode.class);
        objects.add(STRICT.convertValue(document, kind));
      }
    }
    return objects;
  }

  static <T> List<T> only(List<Object> objects, Class<T> kind) {
    return objects.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  private static String rendered() {
    return new Helm(CHART).template().withName("tocsin").withNamespace("default").call();
  }

  private List<Object> render(String values) throws IOException {
    Path file = Files.writeString(folder.resolve("values.yaml"), values);
    return objects(
        new Helm(CHART)
            .template()
            .withName("tocsin")
            .withNamespace("default")
            .withValuesFile(file)
            .call());
  }

  static List<JsonNode> ofKind(List<Object> objects, String kind) {
    return only(objects, JsonNode.class).stream()
        .filter(object -> object.path("kind").asText().equals(kind))
        .toList();
  }

  static void assertValidArguments(Container member) {
    String[] line =
        member.getArgs().stream()
            .map(word -> word.replace("$(POD_IP)", "10.0.0.7"))
            .toArray(String[]::new);
    assertThat(CommandLineReader.read(line)).isInstanceOf(Request.Serve.class);
  }

  static PodTemplateSpec pods(List<Object> objects) {
    return only(objects, StatefulSet.class).getFirst().getSpec().getTemplate();
  }

  static Container member(List<Object> objects) {
    return pods(objects).getSpec().getContainers().getFirst();
  }

  @Test
  void numbersInLabelsAndAnnotationsBecomeStrings() throws IOException {
    List<Object> objects =
        render(
            "{podLabels: {cost: 1000000}, podAnnotations: {port: 9093}, storage:"
                + " {className: '-'}}");
    assertThat(pods(objects).getMetadata().getLabels()).containsEntry("cost", "1000000");
    assertThat(pods(objects).getMetadata().getAnnotations()).containsEntry("port", "9093");
    StatefulSet members = only(objects, StatefulSet.class).getFirst();
    assertThat(
            members.getSpec().getVolumeClaimTemplates().getFirst().getSpec().getStorageClassName())
        .isEmpty();
  }

  @Test
  void helmLintPasses() {
    LintResult lint = new Helm(CHART).lint().strict().call();
    assertThat(lint.isFailed()).as("%s", lint.getMessages()).isFalse();
  }

  @Test
  void defaultObjectsHaveNoUnknownFields() {
    List<Object> objects = objects(rendered());
    assertThat(only(objects, Service.class)).hasSize(2);
    assertThat(only(objects, PodDisruptionBudget.class)).hasSize(1);
    assertThat(only(objects, StatefulSet.class)).hasSize(1);
  }

  @Test
  void aMisspelledFieldIsAnError() {
    assertThatThrownBy(() -> objects("{kind: Service, spec: {clusterIp: None}}"))
        .hasMessageContaining("clusterIp");
  }

  @Test
  void alarmsGetTheNamespaceWithoutAKeyThatOlderMembersRefuse() {
    assertThat(member(objects(rendered())).getEnv())
        .filteredOn(variable -> variable.getName().equals("TOCSIN_NAMESPACE"))
        .map(variable -> variable.getValueFrom().getFieldRef().getFieldPath())
        .containsExactly("metadata.namespace");
    assertThat(rendered()).doesNotContain("problems:");
  }

  @Test
  void theServerAcceptsTheDefaultArguments() {
    List<Object> objects = objects(rendered());
    assertValidArguments(member(objects));
    assertThat(only(objects, Secret.class).getFirst().getStringData())
        .containsOnlyKeys("alertmanager.yml", "tocsin.yml");
  }

  @Test
  void rulesSecretsAndFlagsAreRendered() throws IOException {
    Path values =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            rules: {node.yml: {groups: [{name: node, rules: []}]}}
            cluster: {secretName: mesh}
            extraArgs: [--log.level=debug]
            javaOptions: -Xss512k
            storage: {className: fast}
            podAnnotations: {team: a}
            """);
    String yaml = new Helm(CHART).template().withName("x").withValuesFile(values).call();
    assertThat(member(objects(yaml)).getArgs())
        .contains("--log.level=debug", "--cluster.secret-file=/etc/tocsin-cluster/secret");
    assertThat(only(objects(yaml), ConfigMap.class).getLast().getData())
        .hasEntrySatisfying("node.yml", text -> assertThat(text).contains("name: node"));
  }

  @Test
  void probesUseTheRoutePrefixAndExtraVolumesAreMounted() throws IOException {
    Path values =
        Files.writeString(
            folder.resolve("values.yaml"),
            """
            externalUrl: https://mon.example.org/tocsin/
            extraVolumes: [{name: slack, secret: {secretName: slack}}]
            extraVolumeMounts: [{name: slack, mountPath: /etc/slack}]
            """);
    List<Object> objects =
        objects(new Helm(CHART).template().withName("x").withValuesFile(values).call());
    Container member = member(objects);
    assertThat(member.getArgs()).contains("--web.external-url=https://mon.example.org/tocsin/");
    assertThat(member.getStartupProbe().getHttpGet().getPath()).isEqualTo("/tocsin/-/healthy");
    assertThat(member.getReadinessProbe().getHttpGet().getPath()).isEqualTo("/tocsin/-/healthy");
    Files.writeString(values, "{externalUrl: 'https://x.org/tocsin', routePrefix: /}");
    String stripped = new Helm(CHART).template().withName("x").withValuesFile(values).call();
    assertThat(member(objects(stripped)).getReadinessProbe().getHttpGet().getPath())
        .isEqualTo("/-/healthy");
    assertThat(member.getVolumeMounts()).anyMatch(each -> each.getName().equals("slack"));
    assertThat(pods(objects).getSpec().getVolumes())
        .anyMatch(each -> each.getName().equals("slack"));
  }

  @Test
  void everyKeyOfTheRulesConfigMapIsLoaded() {
    List<Object> objects = objects(rendered());
    List<ConfigMap> maps = only(objects, ConfigMap.class);
    Path folder = mountOf(maps.getLast().getMetadata().getName(), objects);
    var problems = new Problems();
    List<String> globs =
        Settings.read(
                Path.of("/etc/tocsin/tocsin.yml"),
                only(objects, Secret.class).getFirst().getStringData().get("tocsin.yml"),
                problems)
            .ruleFiles();
    assertThat(problems.report()).isEmpty();
    assertThat(globs)
        .anyMatch(glob ->
            folder
                .getFileSystem()
                .getPathMatcher("glob:" + glob)
                .matches(folder.resolve("added.yml")));
  }

  private static Path mountOf(String map, List<Object> objects) {
    String volume =
        pods(objects).getSpec().getVolumes().stream()
            .filter(each -> each.getConfigMap() != null)
            .filter(each -> each.getConfigMap().getName().equals(map))
            .filter(each -> each.getConfigMap().getItems().isEmpty())
            .map(Volume::getName)
            .findFirst()
            .orElseThrow(() -> new AssertionError(map + " is not mounted whole"));
    return member(objects).getVolumeMounts().stream()
        .filter(each -> each.getName().equals(volume))
        .map(each -> Path.of(each.getMountPath()))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void addingARuleFileRestartsNoPod() throws IOException {
    assertThat(pods(render("rules: {a.yml: {groups: []}}"))).isEqualTo(pods(objects(rendered())));
  }

  @Test
  void theChartUsesTheDefaultImageName() throws IOException {
    String tool = Files.readString(DEPLOY.resolveSibling("tools").resolve("image"));
    assertThat(tool).contains("tag=${1:-tocsin:$(\"$root/tools/version\")}\n");
    assertThat(member(objects(rendered())).getImage()).isEqualTo("tocsin:" + Version.TOCSIN);
  }

  @Test
  void theChartAndTheToolsStateTheVersionOfTheBuild() {
    String tool = DEPLOY.resolveSibling("tools").resolve("version").toString();
    assertThat(Commands.run(List.of(tool)).required()).isEqualTo(Version.TOCSIN);
    assertThat(DEPLOY.resolve("helm/tocsin/Chart.yaml"))
        .content()
        .contains("\nversion: " + Version.TOCSIN + "\n", "\nappVersion: " + Version.TOCSIN + "\n");
  }

  @Test
  void theManifestMatchesTheChart() throws IOException {
    String manifest = Files.readString(DEPLOY.resolve("kubernetes/tocsin.yaml"));
    assertThat(objects(manifest))
        .as("regenerate the manifest with the command in its header")
        .isEqualTo(
            render("{cluster: {generateSecret: false}, networkPolicy: {enabled:" + " true}}"));
  }

  @Test
  void aRenderingIsRepeatableAndLeavesMeshAuthenticationAlone() {
    String first = rendered();
    assertThat(first).isEqualTo(rendered()).doesNotContain("--cluster.secret-file");
  }

  @Test
  void eachGeneratedMeshSecretIsDifferent() throws IOException {
    String values = "cluster: {generateSecret: true}";
    List<Object> objects = render(values);
    assertThat(member(objects).getArgs())
        .contains("--cluster.secret-file=/etc/tocsin-cluster/secret");
    assertThat(only(objects, Secret.class).getLast().getData())
        .containsKey("secret")
        .isNotEqualTo(only(render(values), Secret.class).getLast().getData());
    assertThat(only(render("cluster: {secretName: own}"), Secret.class)).hasSize(1);
  }

  @Test
  void theManualsValuesAreValid() throws IOException {
    for (String name : List.of("deploy/README.md", "docs/guides/kubernetes-objects.md")) {
      String page = Files.readString(DEPLOY.resolveSibling(name));
      int start = page.indexOf("# values.yaml");
      assertThat(sidecarArguments(render(page.substring(start, page.indexOf("```", start)))))
          .contains("sync");
    }
  }

  @Test
  void theValuesForANewInstallationNameMembers() throws IOException {
    String values = Files.readString(DEPLOY.resolve("kubernetes/values.yaml"));
    Container member = member(render(values + "strictValues: true\n"));
    assertValidArguments(member);
    assertThat(member.getArgs()).contains("--cluster.peer-name=$(POD_NAME)");
    assertThat(member.getEnv()).anyMatch(variable -> variable.getName().equals("POD_NAME"));
  }

  @Test
  void flagsInExtraArgsAreNotRepeated() throws IOException {
    assertValidArguments(
        member(render("extraArgs: [--cluster.secret-file=/s," + " --web.enable-otlp-receiver]")));
  }

  @Test
  void anyWebConfigurationMovesTheProbesToTheirOwnPort() throws IOException {
    for (String values :
        List.of(
            "webConfig: {basic_auth_users: {a: hash}}",
            "existingSecrets: {web: {name: web}}",
            "extraArgs: [--web.config.file=/web.yml]")) {
      Container member = member(render(values + "\nroutePrefix: /tocsin"));
      assertValidArguments(member);
      assertThat(member.getArgs()).contains("--web.probe-listen-address=:9095");
      assertThat(
              List.of(
                  member.getStartupProbe(), member.getReadinessProbe(), member.getLivenessProbe()))
          .allSatisfy(probe -> {
            assertThat(probe.getHttpGet().getPort().getStrVal()).isEqualTo("probes");
            assertThat(probe.getHttpGet().getPath()).startsWith("/-/");
          });
    }
  }

  @Test
  void existingSecretsAndExtrasReachThePod() throws IOException {
    List<Object> objects =
        render(
            """
            existingSecrets: {alertmanager: {name: am, key: main.yaml}, tocsin: {name: own}}
            cluster: {secretName: current, additionalSecretName: next}
            extraEnv: [{name: TZ, value: UTC}]
            extraEnvFrom: [{secretRef: {name: aws}}]
            extraContainers: [{name: proxy, image: proxy}]
            extraInitContainers: [{name: setup, image: setup}]
            """);
    var pod = pods(objects).getSpec();
    Container member = member(objects);
    assertValidArguments(member);
    assertThat(member.getArgs())
        .contains(
            "--config.file=/etc/tocsin-secrets/alertmanager/main.yaml",
            "--rules=/etc/tocsin-rules/*");
    assertThat(member.getVolumeMounts())
        .extracting("name")
        .isSubsetOf(
            Stream.concat(Stream.of("data"), pod.getVolumes().stream().map(Volume::getName))
                .toList());
    assertThat(member.getEnv()).extracting("name").contains("TZ");
    assertThat(member.getEnvFrom()).extracting("secretRef.name").containsExactly("aws");
    assertThat(pod.getContainers()).extracting("name").containsExactly("tocsin", "proxy");
    assertThat(pod.getInitContainers()).extracting("name").containsExactly("setup");
  }

  @Test
  void ingressAndServiceMonitorFollowTheExternalUrl() throws IOException {
    List<Object> objects =
        render(
            """
            externalUrl: https://mon.example.org:8443/tocsin/
            webConfig: {tls_server_config: {cert_file: a, key_file: b}}
            ingress: {enabled: true}
            proxyHasLogin: true
            serviceMonitor: {enabled: true, endpoint: {interval: 5s}}
            """);
    JsonNode rule = ofKind(objects, "Ingress").getFirst().at("/spec/rules/0");
    assertThat(rule.path("host").asText()).isEqualTo("mon.example.org");
    assertThat(rule.at("/http/paths/0/path").asText()).isEqualTo("/tocsin");
    assertThat(ofKind(objects, "ServiceMonitor").getFirst().at("/spec/endpoints/0"))
        .extracting(JsonNode::asText)
        .containsOnly("5s", "/tocsin/metrics", "http", "https");
  }

  @Test
  void onlyTheSidecarCanReadRulesAndOnlyInTheChosenNamespaces() throws IOException {
    List<Object> objects = render("prometheusRules: {enabled: true, namespaces: [a, b]}");
    assertThat(ofKind(objects, "Role"))
        .extracting(role -> role.at("/metadata/namespace").asText())
        .containsOnly("a", "b");
    assertThat(ofKind(objects, "ClusterRole")).isEmpty();
    assertThat(member(objects).getVolumeMounts())
        .extracting("name")
        .doesNotContain("kubernetes-api");
    assertThat(
            ofKind(
                render("prometheusRules: {enabled: true, allNamespaces: true}"),
                "ClusterRoleBinding"))
        .hasSize(1);
  }

  private static List<String> sidecarArguments(List<Object> objects) {
    List<String> arguments = pods(objects).getSpec().getContainers().get(1).getArgs();
    Cli.definition("tocsin").parseArgs(arguments.toArray(String[]::new));
    assertValidArguments(member(objects));
    return arguments;
  }

  /// `namespace resource` for each grant, with `*` for the whole cluster.
  private static List<String> grants(List<Object> objects) {
    var grants = new ArrayList<String>();
    for (JsonNode role : only(objects, JsonNode.class)) {
      String namespace = role.at("/metadata/namespace").asText("*");
      for (JsonNode resources : role.path("rules").findValues("resources")) {
        resources.forEach(resource -> grants.add(namespace + " " + resource.asText()));
      }
    }
    return grants;
  }

  @Test
  void theOperatorsValuesReachTheSidecar() throws IOException {
    List<Object> objects =
        render(
            """
            ruleSelector: {matchLabels: {a: b}}
            ruleNamespaceSelector: {}
            enforcedNamespaceLabel: team
            excludedFromEnforcement:
              - {namespace: ops}
              - {namespace: shop, name: all, resource: prometheusrules}
              - {namespace: bank, resource: servicemonitors}
            alertmanagerConfigSelector:
              matchExpressions: [{key: a, operator: NotIn, values: [b, c]}, {key: d, operator: Exists}]
            alertmanagerConfigNamespaceSelector: {matchExpressions: [{key: e, operator: DoesNotExist}]}
            alertmanagerConfigMatcherStrategy: {type: None}
            alertmanagerConfiguration: {name: base}
            """);
    assertThat(sidecarArguments(objects))
        .endsWith(
            "--own-namespace=default",
            "--rules.directory=/data/kubernetes-rules",
            "--rules.selector=a=b",
            "--enforced-namespace-label=team",
            "--excluded-from-enforcement=ops",
            "--excluded-from-enforcement=shop/all",
            "--routes.directory=/run/kubernetes-routes",
            "--routes.last-valid-directory=/data/kubernetes-routes",
            "--routes.selector=a notin (b,c),d",
            "--routes.namespace-selector=!e",
            "--matcher-strategy=None",
            "--base-object=base");
    assertThat(grants(objects)).contains("* namespaces", "* secrets", "* prometheusrules");
  }

  @Test
  void secretsAreReadOnlyInTheChosenNamespacesAndKeptInMemory() throws IOException {
    List<Object> objects =
        render(
            """
            alertmanagerConfigSelector: {}
            alertmanagerConfigNamespaces: [shop]
            alertmanagerConfigNamespaceSelector: {matchLabels: {a: b}}
            prometheusRules: {enabled: true, allNamespaces: true}
            """);
    assertThat(sidecarArguments(objects)).contains("--routes.namespace=shop");
    assertThat(grants(objects))
        .filteredOn(grant -> grant.endsWith("secrets"))
        .containsExactly("shop secrets");
    assertThat(pods(objects).getSpec().getVolumes())
        .filteredOn("name", "kubernetes-routes")
        .extracting("emptyDir.medium")
        .containsExactly("Memory");
    assertThat(sidecarArguments(render("alertmanagerConfigSelector: {}")))
        .contains("--routes.namespace=default");
    assertThat(sidecarArguments(render("alertmanagerConfiguration: {name: base}")))
        .contains("--routes.base-only");
    assertThat(grants(render("prometheusRules: {enabled: true}")))
        .containsOnly("default prometheusrules", "default events");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          prometheusRules: {enabled: true}                                     | tenant
          alertmanagerConfigSelector: {}                                       | namespace
          {ruleSelector: {}, enforcedNamespaceLabel: team}                     | team
          {alertmanagerConfigSelector: {}, tocsin: {scopes: {label: own}}}     | own
          {alertmanagerConfigSelector: {}, tocsin: {scopes: {limits: {max_rules: 1}}}} | namespace
          """)
  void confinedNamespacesAreTheTeams(String values, String label) throws IOException {
    String text = only(render(values), Secret.class).getFirst().getStringData().get("tocsin.yml");
    var problems = new Problems();
    assertThat(Settings.read(Path.of("tocsin.yml"), text, problems).scopes().label())
        .isEqualTo(label);
    assertThat(problems.report()).isEmpty();
  }

  @Test
  void commonPodSettingsReachThePod() throws IOException {
    List<Object> objects =
        render(
            """
            priorityClassName: critical
            runtimeClassName: gvisor
            schedulerName: own
            terminationGracePeriodSeconds: 90
            dnsPolicy: Default
            dnsConfig: {options: [{name: ndots, value: "2"}]}
            hostAliases: [{ip: 192.0.2.1, hostnames: [pager]}]
            podLabels: {team: sre, app.kubernetes.io/name: other}
            affinity:
              nodeAffinity:
                requiredDuringSchedulingIgnoredDuringExecution:
                  nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: Exists}]}]
            containerSecurityContext: {readOnlyRootFilesystem: false}
            """);
    assertThat(pods(objects).getMetadata().getLabels())
        .containsEntry("team", "sre")
        .containsEntry("app.kubernetes.io/name", "tocsin");
    var pod = pods(objects).getSpec();
    assertThat(pod)
        .extracting(
            "priorityClassName",
            "runtimeClassName",
            "schedulerName",
            "terminationGracePeriodSeconds",
            "dnsPolicy")
        .containsExactly("critical", "gvisor", "own", 90L, "Default");
    assertThat(pod.getDnsConfig().getOptions()).hasSize(1);
    assertThat(pod.getHostAliases()).hasSize(1);
    assertThat(pod.getAffinity().getNodeAffinity()).isNotNull();
    assertThat(pod.getAffinity().getPodAntiAffinity()).isNotNull();
    assertThat(member(objects).getSecurityContext())
        .extracting("readOnlyRootFilesystem", "allowPrivilegeEscalation")
        .containsExactly(false, false);
  }

  @Test
  void membersSpreadOverZones() throws IOException {
    String required =
        "topologySpreadConstraints: [{maxSkew: 1, topologyKey: topology.kubernetes.io/zone,"
            + " whenUnsatisfiable: DoNotSchedule}]";
    for (var each : Map.of("{}", "ScheduleAnyway", required, "DoNotSchedule").entrySet()) {
      StatefulSet members = only(render(each.getKey()), StatefulSet.class).getFirst();
      assertThat(members.getSpec().getTemplate().getSpec().getTopologySpreadConstraints())
          .singleElement()
          .extracting("topologyKey", "whenUnsatisfiable", "labelSelector")
          .containsExactly(
              "topology.kubernetes.io/zone", each.getValue(), members.getSpec().getSelector());
    }
    assertThat(
            pods(render("topologySpreadConstraints: []")).getSpec().getTopologySpreadConstraints())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                          | 65534      | 65534
          podSecurityContext: {runAsUser: 1000710000} | 1000710000 | 1000710000
          podSecurityContext: {fsGroup: 0}            | 65534      | 0
          podSecurityContext: {fsGroup: null}         | 65534      |
          openShift: true                             |            |
          """)
  void theUserCanBeChosenOrLeftToOpenShift(String values, Long user, Long volumeGroup)
      throws IOException {
    assertThat(pods(render(values)).getSpec().getSecurityContext())
        .extracting("runAsUser", "runAsGroup", "fsGroup", "runAsNonRoot")
        .containsExactly(user, user, volumeGroup, true);
  }

  @Test
  void theServiceAccountIsCreatedOrNamed() throws IOException {
    List<Object> annotated = render("serviceAccount: {annotations: {role: pager}}");
    assertThat(pods(annotated).getSpec().getServiceAccountName()).isEqualTo("tocsin");
    assertThat(ofKind(annotated, "ServiceAccount"))
        .extracting(account -> account.at("/metadata/annotations/role").asText())
        .containsExactly("pager");
    assertThat(ofKind(render("prometheusRules: {enabled: true}"), "ServiceAccount")).hasSize(1);

    List<Object> named = render("{serviceAccount: {name: own}, prometheusRules: {enabled: true}}");
    assertThat(pods(named).getSpec().getServiceAccountName()).isEqualTo("own");
    assertThat(ofKind(named, "ServiceAccount")).isEmpty();
    assertThat(ofKind(named, "RoleBinding").getFirst().at("/subjects/0/name").asText())
        .isEqualTo("own");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                               | samples=6442450944
          storage: {size: 1.5Ti}                           | samples=989560464998
          storage: {size: 2G}                              | samples=1200000000 history=200000000
          storage: {size: 20000000000}                     | samples=12000000000
          storage: {samplesRetentionSize: 8Gi}             | samples=8589934592
          storage: {samplesRetentionSize: 0}               | samples=0
          extraArgs: [--storage.samples.retention-size=1GB] | samples=1GB
          """)
  void retentionFollowsTheSizeOfTheVolume(String values, String limits) throws IOException {
    Container member = member(render(values));
    assertValidArguments(member);
    assertThat(member.getArgs())
        .filteredOn(flag -> flag.contains(".retention-size"))
        .map(flag -> flag.replaceAll("--storage\\.|\\.retention-size", ""))
        .containsExactly(limits.split(" ", -1));
  }

  @Test
  void onlyUnknownValuesGiveAWarning() throws IOException {
    assertThat(rendered()).doesNotContain("WARNING");
    Path values =
        Files.writeString(
            folder.resolve("values.yaml"), "{replica: 5, storage: {class: fast}, global: {a: b}}");
    String yaml =
        new Helm(CHART)
            .template()
            .withName("tocsin")
            .withNamespace("default")
            .withValuesFile(values)
            .call();
    assertThat(yaml.lines().filter(line -> line.startsWith("# WARNING")))
        .map(line -> line.split("\"", -1)[1])
        .containsExactly("replica", "storage.class");
    assertThat(objects(yaml)).isEqualTo(objects(rendered()));
  }

  @Test
  void aUsersRootRouteGetsNoGroupBy() throws IOException {
    List<Object> objects = render("alertmanager: {route: {receiver: a}, receivers: [{name: a}]}");
    assertThat(only(objects, Secret.class).getFirst().getStringData().get("alertmanager.yml"))
        .doesNotContain("group_by");
  }

  @Test
  void invalidValuesAreRejectedByName() {
    assertThatThrownBy(() -> render("replicas: three")).hasMessageContaining("replicas");
    assertThatThrownBy(() -> render("alertmanagerConfigSelector: {team: a}"))
        .hasMessageContaining("team");
    assertThatThrownBy(() -> render("ingress: {enable: true}")).hasMessageContaining("enable");
    assertThatThrownBy(() -> render("ingress: {enabled: true}"))
        .hasMessageContaining("ingress.host");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                                                | false
          {tocsin: {scopes: {label: team}}}                                 | true
          {extraArgs: [--web.enable-config-api]}                            | true
          {prometheusRules: {enabled: true}, enforcedNamespaceLabel: team}  | true
          {tocsin: {scopes: {label: team}}, webConfig: {basic_auth_users: {a: b}}} | false
          {tocsin: {scopes: {label: team}}, existingSecrets: {web: {name: w}}}     | false
          """)
  void theNotesWarnOfTeamsWithoutAuthentication(String values, boolean warns) throws IOException {
    String notes =
        new Helm(CHART)
            .install()
            .clientOnly()
            .dryRun()
            .withName("tocsin")
            .withNamespace("default")
            .withValuesFile(Files.writeString(folder.resolve("values.yaml"), values))
            .call()
            .getOutput();

    assertThat(notes).contains("Send alerts and samples");
    assertThat(notes.contains("WARNING: There are teams")).isEqualTo(warns);
  }
}
