package tocsin.server.cli.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.config.settings.Scopes;
import tocsin.labels.Labels;
import tocsin.promql.parse.ParserOptions;
import tocsin.routing.Route;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.rules.RuleSyntax;
import tocsin.server.kubernetes.ObjectDirectory;
import tocsin.server.kubernetes.ObjectDocument;
import tocsin.server.teams.CompiledDocument;

/// `kubernetes check` and `convert`, and through them the conversion that the sidecar uses too.
class ManifestsTest {
  private static final String SECRET =
      """
      {apiVersion: v1, kind: Secret, metadata: {name: s, namespace: shop},
       stringData: {word: hunter2, template: 'http://a/{{ hunter2 }}', pem: hunter2}, data: {raw: '%%'}}
      ---
      {apiVersion: v1, kind: Secret, metadata: {name: foreign, namespace: bank}, stringData: {k: v}}
      """;
  private static final String CHAT = "{route: {receiver: chat}, receivers: [{name: chat}]}";
  private static final String BASE =
      """
      route: {receiver: default, routes: [{matchers: [severity=page], receiver: central}]}
      receivers: [{name: default}, {name: central}]
      """;

  @TempDir Path folder;

  private static String routes(String namespace, String name, String spec) {
    return object("v1alpha1", "AlertmanagerConfig", namespace, name, spec);
  }

  private static String rules(String namespace, String name, String expression) {
    String spec = "{groups: [{name: g, rules: [{alert: A, expr: '%s'}]}]}";
    return object("v1", "PrometheusRule", namespace, name, spec.formatted(expression));
  }

  private static String object(
      String version, String kind, String namespace, String name, String spec) {
    return """
    ---
    apiVersion: monitoring.coreos.com/%s
    kind: %s
    metadata: {namespace: '%s', name: %s}
    spec: %s
    """
        .formatted(version, kind, namespace, name, spec);
  }

  private static String resource(String name) throws IOException {
    try (InputStream in = ManifestsTest.class.getResourceAsStream(name)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private CommandRun run(String command, String manifests, String... flags) throws IOException {
    Path directory = Files.createDirectories(folder.resolve("manifests"));
    Files.writeString(directory.resolve("all.yaml"), manifests);
    return CommandRun.of(
        Stream.concat(Stream.of("kubernetes", command, directory.toString()), Stream.of(flags))
            .toArray(String[]::new));
  }

  private List<ObjectDocument> convert(String manifests, String... flags) throws IOException {
    Path output = folder.resolve("objects");
    CommandRun run =
        run(
            "convert",
            manifests,
            Stream.concat(Stream.of("--directory=" + output), Stream.of(flags))
                .toArray(String[]::new));
    assertThat(run.status()).as(run.out() + run.err()).isZero();
    return new ObjectDirectory(output).snapshot().orElseThrow().documents();
  }

  private static List<String> receivers(List<ObjectDocument> objects, String... labels) {
    AlertmanagerFile.Read base = ConfigFiles.read(Path.of("base.yml"), BASE);
    var fragments =
        objects.stream()
            .map(object ->
                CompiledDocument.of(
                    object.in(Path.of("")),
                    RuleSyntax.of(ParserOptions.SERVER),
                    TeamRoutesReader.of(base)))
            .flatMap(document -> document.routing().stream())
            .toList();
    return base
        .withFragments(fragments, Scopes.DEFAULT)
        .pipeline()
        .route()
        .match(Labels.of(labels))
        .stream()
        .map(Route::receiver)
        .toList();
  }

  @Test
  void everyKindOfReceiverIsConverted() throws IOException {
    var yaml = new Load(LoadSettings.builder().build());
    assertThat(yaml.loadFromString(convert(resource("everything.yaml")).getFirst().text()))
        .isEqualTo(yaml.loadFromString(resource("everything-converted.yaml")));
  }

  @Test
  void tlsMaterialIsInlined() throws IOException {
    String material =
        SECRET.replace("pem: hunter2", "crt: \"CERTIFICATE-----\\n\", key: PRIVATE KEY-----");
    String spec =
        """
        {receivers: [{name: a, webhookConfigs: [{url: 'https://a', httpConfig: {tlsConfig: {
          ca: &c {secret: {name: s, key: crt}}, cert: *c, keySecret: {name: s, key: key}}}}]}]}
        """;
    assertThat(convert(material + routes("shop", "a", spec)).getFirst().text())
        .contains(
            "\"ca\": \"CERTIFICATE-----\\n\"",
            "\"cert\": \"CERTIFICATE-----\\n\"",
            "\"key\": \"PRIVATE KEY-----\"");
  }

  @Test
  void aCheckWithoutSecretsAcceptsEveryReference() throws IOException {
    String all = resource("everything.yaml");
    String object =
        all.substring(all.lastIndexOf("---"))
            .replace(
                "ca: {}, cert: {}",
                "ca: {configMap: *word}, cert: {secret: *word}, keySecret: *word");
    assertThat(run("check", object).out()).contains("was not found");
    assertThat(run("check", object, "--without-secrets").out())
        .isEqualTo("AlertmanagerConfig/shop/all: valid\n");
  }

  @Test
  void anObjectGetsOnlyItsNamespacesAlertsAndContinues() throws IOException {
    List<ObjectDocument> objects = convert(routes("shop", "team", CHAT));
    assertThat(receivers(objects, "namespace", "shop")).containsExactly("shop/team/chat");
    assertThat(receivers(objects, "namespace", "shop", "severity", "page"))
        .containsExactly("shop/team/chat", "central");
    assertThat(receivers(objects, "namespace", "bank")).containsExactly("default");
  }

  @ParameterizedTest
  @CsvSource({
    "--matcher-strategy=OnNamespace, default",
    "--matcher-strategy=OnNamespaceExceptForAlertmanagerNamespace, ops/a/chat",
    "--matcher-strategy=None, ops/a/chat shop/b/chat",
    "--base-object=a, ops/a/chat"
  })
  void theStrategyDecidesWhoGetsAnotherNamespacesAlert(String flag, String expected)
      throws IOException {
    List<ObjectDocument> objects =
        convert(routes("shop", "b", CHAT) + routes("ops", "a", CHAT), "--own-namespace=ops", flag);
    assertThat(receivers(objects, "namespace", "bank")).containsExactly(expected.split(" ", -1));
  }

  @Test
  void theBaseObjectIsTheRootAndMustExist() throws IOException {
    String[] flags = {"--own-namespace=ops", "--base-object=a"};
    String team = routes("shop", "b", CHAT);
    assertThat(receivers(convert(team + routes("ops", "a", CHAT), flags), "namespace", "shop"))
        .containsExactly("shop/b/chat");
    assertThat(run("check", team, flags).out()).contains("ops/a: the base object does not exist");
  }

  @Test
  void rulesAreConfinedUnlessExcluded() throws IOException {
    String all = rules("ops", "a", "up") + rules("shop", "a", "up") + rules("shop", "b", "up");
    assertThat(convert(all)).noneMatch(ObjectDocument::confined);
    assertThat(
            convert(
                all,
                "--enforced-namespace-label=team",
                "--excluded-from-enforcement=ops",
                "--excluded-from-enforcement=shop/b"))
        .map(each -> each.in(Path.of("")).scope().map(String::valueOf).orElse("all"))
        .containsExactly("all", "team=\"shop\"", "all");
  }

  @Test
  void theBetaVersionHasItsOwnFields() throws IOException {
    String spec = "{%s: [{name: n}], inhibitRules: [{sourceMatch: [{name: a, %s}]}]}";
    String valid = spec.formatted("timeIntervals", "value: b");
    String alpha = spec.formatted("muteTimeIntervals", "regex: true");
    assertThat(run("check", object("v1beta1", "AlertmanagerConfig", "", "a", valid)).out())
        .isEqualTo("AlertmanagerConfig/default/a: valid\n");
    assertThat(run("check", object("v1beta1", "AlertmanagerConfig", "", "a", alpha)).out())
        .contains("spec.muteTimeIntervals: unknown field", "[0].regex: unknown field");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          route: {groupWait: 1s}                                   | spec.route: the top route must
          route: {receiver: b}                                     | spec.route.receiver: undefined receiver "b"
          route: {receiver: a, groupBy: [x, x]}                    | spec.route.groupBy: duplicated
          route: {receiver: a, routes: [{groupWait: soon}]}        | spec.route.routes[0].groupWait:
          route: {receiver: a, routes: [{match: {a: b}}]}          | spec.route.routes[0].match: unknown field
          route: {receiver: a, routes: {}}                         | spec.route.routes: expected a list
          route: {receiver: a, muteTimeIntervals: [x]}             | spec.route.muteTimeIntervals: undefined
          route: {receiver: a, matchers: [a=b]}                    | spec.route.matchers[0]: expected a mapping
          route: {receiver: a, matchers: [{name: a, matchType: x}]} | spec.route.matchers[0].matchType: expected one of
          inhibitRules: [{targetMatch: [{name: a, value: (, regex: true}]}] | spec.inhibitRules[0].targetMatch[0]:
          global: {}                                               | spec.global: unknown field
          """)
  void anErrorInARouteNamesItsField(String fields, String expected) throws IOException {
    assertRejected("{receivers: [{name: a}], " + fields + "}", expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          webhookConfigs: [{urlSecret: {name: foreign, key: k}}]   | webhookConfigs[0].urlSecret: the Secret "foreign" was not found
          webhookConfigs: [{urlSecret: {name: ../s, key: k}}]      | webhookConfigs[0].urlSecret: the Secret "../s" has an invalid name
          webhookConfigs: [{urlSecret: {name: s, key: k}}]         | webhookConfigs[0].urlSecret: the Secret "s" has no key "k"
          webhookConfigs: [{urlSecret: {name: s, key: raw}}]       | webhookConfigs[0].urlSecret: the key "raw" of the Secret "s" is not base64
          webhookConfigs: [{urlSecret: {name: s, key: word}}]      | webhookConfigs[0].urlSecret: the value in the Secret is not valid
          webhookConfigs: [{urlSecret: {name: s, key: template}}]  | webhookConfigs[0].urlSecret: the value in the Secret is not valid
          slackConfigs: [{apiURL: 'https://hunter2'}]              | slackConfigs[0].apiURL: expected the name and key of a Secret
          slackConfigs: [{api_url: 'https://hunter2'}]             | slackConfigs[0].api_url: unknown field
          webhookConfigs: [{url: 'http://a', maxAlert: 1}]         | webhookConfigs[0].maxAlert:
          webhookConfigs: [{url: 'http://a', httpConfig: {tlsConfig: {ca: {secret: {name: s, key: pem}}}}}] | webhookConfigs[0].httpConfig.tlsConfig.ca.secret: expected a CERTIFICATE
          webhookConfigs: [{url: 'http://a', httpConfig: {bearerTokenSecret: &w {name: s, key: word}, basicAuth: {username: *w}}}] | webhookConfigs[0].httpConfig
          telegramConfigs: [{chatID: 1, botTokenFile: /token}]     | telegramConfigs[0].botTokenFile: files on the server cannot be used
          snsConfigs: [{topicARN: t}]                              | snsConfigs[0]: the server's AWS credentials cannot be used
          emailConfigs: [{to: a@b, from: a@b}]                     | emailConfigs[0]
          jiraConfigs: [{}]                                        | jiraConfigs: unknown field
          """)
  void anErrorInAReceiverNamesItsFieldAndNoSecret(String fields, String expected)
      throws IOException {
    assertRejected("{receivers: [{name: a, " + fields + "}]}", "spec.receivers[0]." + expected);
  }

  private void assertRejected(String spec, String expected) throws IOException {
    Path output = folder.resolve("objects");
    CommandRun run =
        run(
            "convert",
            SECRET + routes("shop", "bad", spec) + routes("shop", "good", CHAT),
            "--directory=" + output);
    assertThat(run.status()).isOne();
    assertThat(run.out() + run.err())
        .contains("AlertmanagerConfig/shop/bad: " + expected, "shop/good: valid")
        .doesNotContain("hunter2");
    assertThat(output).doesNotExist();
  }

  @Test
  void anErrorHasNoControlCharacters() throws IOException {
    assertRejected(
        "{route: {receiver: \"\\e[2J\"}}", "spec.route.receiver: undefined receiver \"?[2J");
  }

  @Test
  void anErrorInARuleNamesItsField() throws IOException {
    assertThat(run("check", rules("shop", "a", "sum(")).out())
        .startsWith("PrometheusRule/shop/a: spec.groups[0].rules[0].expr: ");
  }

  @Test
  void theServersFilesSupplyDefaultsAndLimits() throws IOException {
    Path base =
        Files.writeString(
            folder.resolve("base.yml"),
            BASE + "global: {smtp_smarthost: 'mail:25', smtp_from: a@b}");
    Path own =
        Files.writeString(
            folder.resolve("tocsin.yml"), "scopes: {label: namespace, limits: {max_rules: 1}}");
    String mail = routes("shop", "a", "{receivers: [{name: a, emailConfigs: [{to: a@b}]}]}");
    CommandRun run =
        run(
            "check",
            mail + rules("shop", "a", "up") + rules("shop", "b", "up"),
            "--config.file=" + base,
            "--tocsin.config=" + own);
    assertThat(run.out().lines())
        .satisfiesExactly(
            line -> assertThat(line).isEqualTo("PrometheusRule/shop/a: valid"),
            line -> assertThat(line).contains("PrometheusRule/shop/b", "max_rules"),
            line -> assertThat(line).isEqualTo("AlertmanagerConfig/shop/a: valid"));
  }

  @Test
  void repeatingALargeSecretCannotFillTheMemory() throws IOException {
    String large = SECRET.replace("word: hunter2", "word: " + "x".repeat(600_000));
    String spec =
        "{receivers: [{name: a, pushoverConfigs: [{token: &w {name: s, key: word},"
            + " userKey: *w}]}]}";
    assertThat(run("check", large + routes("shop", "a", spec)).out()).contains("1 MiB");
  }

  @Test
  void aSecretThatIsDefinedTwiceIsOnlyTheErrorOfObjectsThatUseIt() throws IOException {
    String twice =
        "---\n{apiVersion: v1, kind: Secret, metadata: {name: twice, namespace: shop}}\n".repeat(2);
    String uses =
        "{receivers: [{name: a, webhookConfigs: [{urlSecret: {name: twice, key: url}}]}]}";
    CommandRun unused = run("check", twice + routes("shop", "a", "{receivers: [{name: a}]}"));
    assertThat(unused.out() + unused.err()).doesNotContain("twice");
    assertThat(run("check", twice + routes("shop", "a", uses)).out())
        .contains("defined a second time at");
  }

  @Test
  void mistakesInTheManifestsAreErrors() throws IOException {
    String one = routes("shop", "a", CHAT);
    assertThat(run("check", one + one).err()).contains("all.yaml:7", "shop/a is defined twice");
    assertThat(run("check", one.replace("v1alpha1", "v1")).err()).contains("apiVersion must");
    assertThat(run("check", one + one.replace("AlertmanagerConfig", "alertmanagerconfig")).err())
        .contains("kind must be written as AlertmanagerConfig");
    assertThat(run("check", SECRET).err()).contains("found no PrometheusRule");
    assertThat(run("check", one, "--base-object=a").err()).contains("--own-namespace");
  }
}
