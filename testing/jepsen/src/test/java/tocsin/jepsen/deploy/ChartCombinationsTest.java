package tocsin.jepsen.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static tocsin.jepsen.deploy.ChartTest.CHART;
import static tocsin.jepsen.deploy.ChartTest.assertValidArguments;
import static tocsin.jepsen.deploy.ChartTest.member;
import static tocsin.jepsen.deploy.ChartTest.objects;
import static tocsin.jepsen.deploy.ChartTest.ofKind;
import static tocsin.jepsen.deploy.ChartTest.only;
import static tocsin.jepsen.deploy.ChartTest.pods;

import com.marcnuri.helm.Helm;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.flags.CommandLineReader;

/// A value works beside the others, or the chart says that it does not.
class ChartCombinationsTest {
  @TempDir Path folder;

  /// @param values the entries of a YAML mapping in flow style
  private String manifest(Path chart, String values) throws IOException {
    Path file = Files.writeString(folder.resolve("values.yaml"), "{" + values + "}");
    return new Helm(chart).template().withName("tocsin").withValuesFile(file).call();
  }

  private List<Object> renderStrictly(String values) throws IOException {
    return objects(manifest(CHART, "strictValues: true, " + values));
  }

  private static List<String> warnings(String manifest) {
    return manifest.lines().filter(line -> line.startsWith("# WARNING")).toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rules: {a.yml: x}, tocsin: {rule_files: [/etc/more/*]} | "a.yml" of "rules" is not loaded
          rules: {a.yml: x, b.yaml: x}, tocsin: {rule_files: [/etc/tocsin-rules/*.yml]} | "b.yaml"
          rules: {a.yml: x}, tocsin: {rule_files: [a.yml, '[', 1], scopes: 1} | is not loaded
          rules: {a.yml: x}, tocsin: null | is not loaded
          rules: {a.yml: x}, tocsin: {scopes: {teams: {a: {rule_files: [/etc/tocsin-rules/a*]}}}} | one owner
          tocsin: {external_labels: {a: b}}, existingSecrets: {tocsin: {name: a}} | "tocsin" has no effect
          alertmanager: {global: {}}, existingSecrets: {alertmanager: {name: a}} | "alertmanager" has no effect
          webConfig: {a: SECRET}, existingSecrets: {web: {name: a}} | "webConfig" has no effect
          webConfig: {a: SECRET}, extraArgs: [--web.config.file=] | "webConfig" has no effect
          existingSecrets: {web: {key: a}} | needs existingSecrets.web.name
          routePrefix: /a, extraArgs: [--web.route-prefix, /b] | "routePrefix" has no effect
          reloadInterval: 1s, extraArgs: [--config.auto-reload-interval=2s] | "reloadInterval"
          otlp: {enabled: false}, extraArgs: [--web.enable-otlp-receiver] | "otlp.enabled"
          otlp: {enabled: false}, tocsin: {otlp: {a: b}} | "tocsin.otlp"
          corsOrigin: [a] | regular expression
          prometheusUrls: ['prometheus:9090'] | list of addresses
          prometheusUrls: 'http://prometheus:9090' | is read as
          extraArgs: [--ha-tracker.replica-label=a, --ha-tracker.replica-label=b] | only one value
          extraArgs: ['--web.listen-address=:8080'] | port 9093
          extraArgs: ['--cluster.listen-address=127.0.0.1:9094'] | port 9094
          extraArgs: [--cluster.listen-address=] | turns clustering off
          extraArgs: [--cluster.peer-name=a] | same for all members
          extraArgs: [--storage.path=/database] | outside /data
          extraArgs: [--cluster.tls-config=/a], cluster: {secretName: a} | will not start
          javaOptions: -Xss1m, extraEnv: [{name: TOCSIN_JAVA_OPTS, value: SECRET}] | javaOptions
          extraEnv: [{name: POD_IP, value: a}] | repeats POD_IP
          extraEnv: [{name: TOCSIN_NAMESPACE, value: a}] | repeats TOCSIN_NAMESPACE
          extraVolumes: [{name: data}] | another name
          ingress: {host: a} | needs ingress.enabled
          serviceMonitor: {labels: {a: b}} | needs serviceMonitor.enabled
          networkPolicy: {from: [{}]} | needs networkPolicy.enabled
          backup: {keep: 3} | needs backup.enabled
          backup: {enabled: true, existingClaim: a, size: 1Gi} | "backup.size"
          storage: {emptyDir: true, className: a} | "storage.className"
          storage: {emptyDir: {size: 1Gi}} | "storage.emptyDir.size" is unknown
          ruleNamespaceSelector: {} | needs prometheusRules.enabled
          alertmanagerConfigNamespaces: [a] | needs alertmanagerConfigSelector
          ruleSelector: {}, excludedFromEnforcement: [{namespace: a}] | needs enforcedNamespaceLabel
          serviceAccount: {name: a, annotations: {a: b}} | needs serviceAccount.create
          cluster: {additionalSecretName: a} | needs cluster.secretName
          scheme: https | members serve http
          podLabels: {app.kubernetes.io/name: a} | the chart sets it
          preStopSeconds: 60 | no time to shut down
          extraArgs: ['--web.external-url=http://${SECRET}'] | stays text
          javaOptions: -Xmx$(HEAP), extraEnv: [{name: HEAP, value: 1g}] | stays text
          podLabels: {a: '{{ .Release.Name }}'} | Helm expression
          extraArgs: [--web.external-url=$(URL)], extraEnv: [{name: URL}] | Set routePrefix
          """)
  void aValueThatDoesNotWorkGetsOneWarning(String values, String message) throws IOException {
    assertThat(warnings(manifest(CHART, values)))
        .singleElement()
        .asString()
        .contains(message)
        .doesNotContain("SECRET");
  }

  @Test
  void strictValuesMakeItAnError() {
    assertThatThrownBy(() -> renderStrictly("rules: {a.yml: x}, tocsin: {rule_files: []}"))
        .hasMessageContaining("is not loaded");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          rules: {a.yml: '{{ $labels.a }} {{ .CommonLabels.Values }}'}
          rules: {a.yml: x}, tocsin: {rule_files: ['../tocsin-rules/[a-c].y?l']}
          rules: {a.yml: x}, tocsin: {rule_files: []}, extraArgs: [--rules, /etc/tocsin-rules/*]
          rules: {a.yml: x}, tocsin: {rule_files: [], scopes: {teams: {a: {route_files: [/etc/tocsin-rules/*]}}}}
          rules: {a.yml: x}, existingSecrets: {tocsin: {name: a}, alertmanager: {name: a}, web: {name: a}}
          extraArgs: [--config.file=/a, --tocsin.config, /b, --config.auto-reload-interval=1m]
          extraArgs: [--no-config.keep-last-valid, --no-web.enable-otlp-receiver, --storage.path=/data/a]
          extraArgs: [--cluster.peer-name=$(POD)], extraEnv: [{name: POD}, {name: TOCSIN_JAVA_OPTS}]
          storage: {emptyDir: {enabled: true, sizeLimit: 1Gi}}, cluster: {secretName: a}
          extraArgs: null, backup: null, ingress: null, existingSecrets: null, prometheusRules: null, otlp: null
          """)
  void valuesThatWorkTogetherGetNoWarning(String values) throws IOException {
    assertValidArguments(member(renderStrictly(values)));
  }

  @Test
  void flagsThatTheServerTakesSeveralTimesAreAddedToTheCharts() throws IOException {
    List<String> twice =
        CommandLineReader.definition().getCommandSpec().options().stream()
            .filter(flag -> flag.isMultiValue())
            .map(flag -> "'%1$s=a:9093', '%1$s=b:9093'".formatted(flag.longestName()))
            .toList();
    assertThat(member(renderStrictly("extraArgs: " + twice)).getArgs())
        .contains("--cluster.peer=tocsin:9094", "--cluster.peer=b:9093");
  }

  @Test
  void aMemberWithoutClusteringGetsNoPeers() throws IOException {
    var member = member(renderStrictly("replicas: 1, extraArgs: [--cluster.listen-address=]"));
    assertThat(member.getArgs())
        .filteredOn(flag -> flag.startsWith("--cluster."))
        .containsExactly("--cluster.listen-address=");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          [--web.route-prefix=/am/] | /am
          [--web.route-prefix, am] | /am
          ['--web.external-url=http://[$(POD_IP)]:9093/am'] | /am
          ['--web.external-url=https://example.org/am', --web.route-prefix=/] | ''
          """)
  void everyClientFollowsAPrefixInExtraArgs(String flags, String prefix) throws IOException {
    var objects =
        renderStrictly(
            "backup: {enabled: true}, serviceMonitor: {enabled: true}, extraArgs: " + flags);
    var member = member(objects);
    assertThat(
            List.of(
                member.getStartupProbe(), member.getReadinessProbe(), member.getLivenessProbe()))
        .extracting("httpGet.path")
        .containsOnly(prefix + "/-/healthy");
    assertThat(ofKind(objects, "ServiceMonitor").getFirst().findValuesAsText("path"))
        .containsExactly(prefix + "/metrics");
    assertThat(ofKind(objects, "CronJob").toString()).contains(":9093" + prefix + "\"");
  }

  @Test
  void aDisabledEmptyDirKeepsTheClaims() throws IOException {
    assertThat(renderStrictly("storage: {emptyDir: {enabled: false}}"))
        .isEqualTo(renderStrictly(""));
  }

  /// A literal stands in for the cluster's StatefulSet.
  @ParameterizedTest
  @CsvSource({
    "[], {enabled: false}, 0, 1",
    "[], true, 0, 0",
    "[{}], true, 1, 1",
    "[{}], {enabled: false}, 1, 0"
  })
  void anUpgradeKeepsTheInstalledKindOfVolume(
      String installed, String emptyDir, int claims, int warnings) throws IOException {
    Path chart = folder.resolve("tocsin");
    try (var files = Files.walk(CHART)) {
      for (Path file : files.toList()) {
        Files.copy(file, chart.resolve(CHART.relativize(file)));
      }
    }
    Path template = chart.resolve("templates/_volume.tpl");
    Files.writeString(
        template,
        Files.readString(template)
            .replace(".Release.IsUpgrade", "true")
            .replaceFirst(
                "lookup [^}]*", "fromYaml `spec: {volumeClaimTemplates: " + installed + "}`"));

    String manifest = manifest(chart, "storage: {emptyDir: " + emptyDir + "}");

    var members = only(objects(manifest), StatefulSet.class).getFirst().getSpec();
    assertThat(members.getVolumeClaimTemplates()).hasSize(claims);
    assertThat(warnings(manifest)).hasSize(warnings);
  }

  @Test
  void theBackupHasItsOwnPodAnnotations() throws IOException {
    var objects = renderStrictly("backup: {enabled: true, podAnnotations: {inject: false}}");
    assertThat(
            ofKind(objects, "CronJob")
                .getFirst()
                .at("/spec/jobTemplate/spec/template/metadata/annotations"))
        .hasToString("{\"inject\":\"false\"}");
    assertThat(pods(objects).getMetadata().getAnnotations()).isEmpty();
    assertThat(manifest(CHART, "backup: {enabled: true, podAnnotations: [a]}"))
        .contains("kind: CronJob", "\"backup.podAnnotations\" has no effect");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          replicas: 3 | false
          proxyHasLogin: 'false' | false
          webConfig: {tls_server_config: {cert_file: a, key_file: b}} | false
          webConfig: {basic_auth_users: {}} | false
          webConfig: {bearer_tokens: {a: {token_file: a}}}, extraArgs: [--web.config.file=] | false
          proxyHasLogin: true | true
          webConfig: {bearer_tokens: {a: {token_file: a}}} | true
          webConfig: {basic_auth_users: {a: b}} | true
          webConfig: {tls_server_config: {client_auth_type: RequireAndVerifyClientCert}} | true
          existingSecrets: {web: {name: a}} | true
          extraArgs: [--web.config.file=/etc/own/web.yml] | true
          """)
  void anIngressOrALoadBalancerNeedsALogin(String values, boolean isRendered) throws IOException {
    for (String exposed :
        List.of("ingress: {enabled: true, host: a}, ", "service: {type: LoadBalancer}, ")) {
      if (isRendered) {
        assertThat(manifest(CHART, exposed + values))
            .containsAnyOf("kind: Ingress", "type: LoadBalancer");
      } else {
        assertThatThrownBy(() -> manifest(CHART, exposed + values))
            .hasMessageContainingAll("no login", "webConfig", "proxyHasLogin");
      }
    }
  }

  @Test
  void theOriginsArePassedOnlyIfTheyAreSetAndTheImageKnowsThem() throws IOException {
    for (String origins : List.of("", "https://(a|b)\\.example\\.org(:\\d+)?")) {
      assertThat(member(renderStrictly("corsOrigin: '" + origins + "'")).getArgs())
          .contains("--web.cors.origin=" + origins);
    }
    assertThat(manifest(CHART, "")).doesNotContain("--web.cors.origin");
  }

  @Test
  void eachPrometheusBecomesAFlag() throws IOException {
    String values =
        "prometheusUrls: ['http://a:9090', 'http://b:9090'], extraArgs:"
            + " ['--prometheus.url=http://c']";
    assertThat(member(renderStrictly(values)).getArgs())
        .containsSubsequence(
            "--prometheus.url=http://a:9090",
            "--prometheus.url=http://b:9090",
            "--prometheus.url=http://c");
  }
}
