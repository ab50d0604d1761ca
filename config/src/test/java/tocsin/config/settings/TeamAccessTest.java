package tocsin.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.config.OfflineReader;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.Labels;
import tocsin.labels.MatcherParser;
import tocsin.labels.Scope;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.yaml.Problems;

/// `scopes.allow`.
final class TeamAccessTest {
  private static final Path FILE = Path.of("tocsin.yml");

  private final Problems problems = new Problems();

  private Optional<RoutingFragment> read(AlertmanagerFile server, String allow, String receiver) {
    String settings = "scopes: {label: team, allow: {%s}}".formatted(allow);
    TeamAccess access = Settings.read(FILE, settings, problems).teamAccess();
    return server
        .read(Path.of("am.yml"), "{route: {receiver: a}, receivers: [{name: a}]}", new Problems())
        .orElseThrow()
        .fragments()
        .orElseThrow()
        .allowing(access)
        .read(
            new RoutingFragment.Source(
                "shop.yml", "shop/", Optional.of(Scope.of("team", "shop")), false),
            "{route: {receiver: a}, receivers: [{name: a, %s}]}".formatted(receiver),
            Map.of(),
            problems)
        .map(TeamRoutesReader.Read::routing);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          aws_role: [shop]               | sns_configs: [{topic_arn: t}]                         |
          aws_role: ['*']                | sns_configs: [{topic_arn: t, sigv4: {role_arn: r}}]   |
          aws_role: [bank]               | sns_configs: [{topic_arn: t}]                         | scopes.allow.aws_role
          proxy_from_environment: [shop] | sns_configs: [{topic_arn: t}]                         | scopes.allow.aws_role
          aws_role: [shop]               | sns_configs: [{topic_arn: t, sigv4: {profile: prod}}] | remove sigv4.profile
          aws_role: [shop]               | sns_configs: [{topic_arn: t, sigv4: {role_arn: r, tags: {team: bank}}}] | sigv4.tags cannot
          proxy_from_environment: [shop] | webhook_configs: [{url: 'http://a', http_config: {proxy_from_environment: true}}] |
          aws_role: [shop]               | webhook_configs: [{url: 'http://a', http_config: {proxy_from_environment: true}}] | scopes.allow.proxy_from_environment
          aws: [shop]                    | webhook_configs: []                                   | unknown field
          """)
  void aTeamUsesOnlyWhatItIsAllowed(String allow, String receiver, String error) {
    Optional<RoutingFragment> read = read(OfflineReader.with(Map.of()), allow, receiver);

    assertThat(read.isPresent()).as(problems.report()).isEqualTo(error == null);
    assertThat(problems.report()).contains(error == null ? "" : error);
  }

  @Test
  void anAllowedTeamSignsWithTheServersCredentials(@TempDir Path home) throws Exception {
    var signatures = new CopyOnWriteArrayList<String>();
    var sns = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    sns.createContext(
        "/",
        exchange -> {
          signatures.add(exchange.getRequestHeaders().getFirst("Authorization"));
          exchange.sendResponseHeaders(200, -1);
          exchange.close();
        });
    sns.start();
    String url = "http://127.0.0.1:" + sns.getAddress().getPort();
    var environment =
        Map.of(
            "HOME", home.toString(),
            "AWS_ACCESS_KEY_ID", "POD",
            "AWS_SECRET_ACCESS_KEY", "secret",
            "AWS_REGION", "eu-west-1",
            "AWS_ENDPOINT_URL", url,
            "AWS_EC2_METADATA_DISABLED", "true");
    try (var network =
        new Network(
            new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "test",
                environment,
                InstantSource.system()))) {
      var server =
          new AlertmanagerFile(
              new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
              "http://localhost",
              network);
      Labels labels = Labels.of("alertname", "A");
      Instant now = Instant.EPOCH;
      var alert = new Alert(labels, Labels.EMPTY, now, now.plusSeconds(60), now, "", false);

      var _ =
          read(
                  server,
                  "aws_role: [shop]",
                  "sns_configs: [{topic_arn: t, api_url: '%s'}]".formatted(url))
              .orElseThrow()
              .receivers()
              .getFirst()
              .integrations()
              .getFirst()
              .notifier()
              .send(
                  SendRequest.first(
                      new Notification(
                          "g",
                          "shop/a",
                          labels,
                          Labels.EMPTY,
                          List.of(alert),
                          "",
                          now,
                          Map.of(),
                          "k")));
    } finally {
      sns.stop(0);
    }

    assertThat(signatures).singleElement().asString().contains("Credential=POD/");
  }
}
