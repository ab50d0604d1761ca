package tocsin.server.flags;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.server.flags.CommandLineReader.Request;

class CommandLineReaderTest {
  private static Options served(String... arguments) {
    return switch (CommandLineReader.read(arguments)) {
      case Request.Serve(Options options) -> options;
      case Request.Help help -> throw new AssertionError(help.text());
      case Request.Print(String text) -> throw new AssertionError(text);
      case Request.Refuse(String text) -> throw new AssertionError(text);
    };
  }

  private static String refused(String... arguments) {
    return switch (CommandLineReader.read(arguments)) {
      case Request.Serve(Options options) -> throw new AssertionError(options);
      case Request.Help help -> throw new AssertionError(help.text());
      case Request.Print(String text) -> throw new AssertionError(text);
      case Request.Refuse(String text) -> text;
    };
  }

  @Test
  void withoutFlagsTheDefaultsAreUpstreams() {
    Options options = served();

    assertThat(options.configFile()).isEqualTo(Path.of("alertmanager.yml"));
    assertThat(options.storage().path()).isEqualTo(Path.of("data/"));
    assertThat(options.storage().retention()).isEqualTo(Duration.ofDays(5));
    assertThat(options.web().listen()).containsExactly(new HostPort("", 9093));
    assertThat(options.cluster().listen()).contains(new HostPort("0.0.0.0", 9094));
    assertThat(options.cluster().timing().peerTimeout()).isEqualTo(Duration.ofSeconds(15));
    assertThat(options.flags()).containsEntry("alerts.gc-interval", "30m");
  }

  @Test
  void aValueMayFollowAnEqualsSignOrASpace() {
    assertThat(served("--storage.path=a", "--config.file", "b.yml").configFile())
        .isEqualTo(Path.of("b.yml"));
  }

  @Test
  void booleanFlagsTakeTheNoPrefix() {
    assertThat(served().alertmanagers().drains()).isTrue();
    assertThat(
            served("--no-alertmanager.drain-notification-queue-on-shutdown")
                .alertmanagers()
                .drains())
        .isFalse();
    assertThat(served("--web.enable-admin-api").web().adminApi()).isTrue();
    assertThat(served("--no-web.enable-admin-api").web().adminApi()).isFalse();
    assertThat(
            served(
                    "--no-web.systemd-socket",
                    "--no-cluster.allow-insecure-public-advertise-address-discovery")
                .web()
                .adminApi())
        .isFalse();
  }

  @Test
  void sizesMayHaveUnits() {
    assertThat(
            served("--storage.samples.retention-size=10GB")
                .storage()
                .samples()
                .retention()
                .bytes()
                .orElseThrow())
        .isEqualTo(10L << 30);
    assertThat(
            served("--storage.samples.retention-size=77")
                .storage()
                .samples()
                .retention()
                .bytes()
                .orElseThrow())
        .isEqualTo(77);
    assertThat(refused("--storage.samples.retention-size=much")).contains("512MB or 10GB");
  }

  @Test
  void featuresAreKeptAndUnknownOnesRefused() {
    String features = "--enable-feature=classic-mode,promql-experimental-functions";
    assertThat(served(features).query().features())
        .containsExactlyInAnyOrder("classic-mode", "promql-experimental-functions");
    assertThat(served().query().features()).isEmpty();
    assertThat(refused("--enable-feature=nope")).contains("Unknown option 'nope'");
  }

  @Test
  void everyFeatureOfPrometheusIsAcceptedAndOneThatIsMissingGetsAWarning() {
    String accepted =
        """
        concurrent-rule-eval created-timestamp-zero-ingestion delayed-compaction
        exemplar-storage extra-scrape-metrics fast-startup histograms-st-encoding
        memory-snapshot-on-shutdown metadata-wal-records native-histograms old-ui
        ooo-native-histograms otlp-deltatocumulative promql-binop-fill-modifiers
        promql-delayed-name-removal promql-duration-expr promql-experimental-functions
        promql-extended-range-selectors st-synthesis type-and-unit-labels
        use-start-timestamps use-uncached-io xor2-encoding
        """;
    assertThat(
            served("--enable-feature=" + accepted.strip().replaceAll("\\s+", ","))
                .query()
                .features())
        .hasSize(23);
    for (String name :
        List.of(
            "auto-reload-config",
            "otlp-native-delta-ingestion",
            "promql-per-step-stats",
            "search-api",
            "st-storage")) {
      assertThat(served("--enable-feature=" + name).warnings())
          .singleElement()
          .asString()
          .contains(name + " is not supported, and has no effect; ");
    }
  }

  @Test
  void limitsOfAlertsAndGroupsAreFlags() {
    assertThat(served().alerts().limit()).isEqualTo(1_000_000);
    assertThat(served().alerts().groupLimit()).isZero();
    assertThat(served().alerts().size())
        .isEqualTo(new Options.AlertSize(256, 1024, 65_536, 262_144));
    Options set =
        served(
            "--alerts.limit=5",
            "--dispatch.group-limit=7",
            "--alerts.max-labels=8",
            "--alerts.max-name-bytes=10",
            "--alerts.max-value-bytes=11",
            "--alerts.max-size-bytes=9");
    assertThat(set.alerts().size()).isEqualTo(new Options.AlertSize(8, 10, 11, 9));
    assertThat(set.alerts().limit()).isEqualTo(5);
    assertThat(set.alerts().groupLimit()).isEqualTo(7);
  }

  @Test
  void anEmptyListenAddressTurnsClusteringOff() {
    assertThat(served("--cluster.listen-address=").cluster().listen()).isEmpty();
    assertThat(served("--cluster.listen-address", "").cluster().listen()).isEmpty();
  }

  @Test
  void peersAndListenAddressesMayBeRepeated() {
    Options options =
        served(
            "--cluster.peer=a:1",
            "--cluster.peer=b:2",
            "--web.listen-address=:1",
            "--web.listen-address=[::1]:2");

    assertThat(options.cluster().peers()).containsExactly("a:1", "b:2");
    assertThat(options.web().listen()).containsExactly(new HostPort("", 1), new HostPort("::1", 2));
  }

  @Test
  void unknownFlagsSaySo() {
    assertThat(refused("--no.such=1"))
        .isEqualTo("tocsin: error: unknown long flag '--no.such', try --help");
    assertThat(refused("-config.file=x"))
        .isEqualTo("tocsin: error: unknown short flag '-c', try --help");
    assertThat(refused("what")).isEqualTo("tocsin: error: unexpected what, try --help");
  }

  @Test
  void wrongValuesSayWhatWasExpected() {
    assertThat(refused("--data.retention=5x"))
        .isEqualTo(
            "tocsin: error: flag '--data.retention': time: unknown unit \"x\" in"
                + " duration \"5x\"");
    assertThat(refused("--data.retention=0s")).contains("must be positive");
    assertThat(refused("--log.level=loud"))
        .contains("must be one of debug,info,warn,error, got 'loud'");
    assertThat(refused("--web.external-url=ftp://x"))
        .contains("\"ftp://x\": invalid \"ftp\" scheme");
    assertThat(refused("--cluster.peer=nowhere")).contains("missing port in address");
    assertThat(refused("--config.file=a", "--config.file=b"))
        .isEqualTo("tocsin: error: flag 'config.file' cannot be repeated");
    assertThat(refused("--config.file"))
        .isEqualTo("tocsin: error: expected argument for flag '--config.file'");
  }

  @Test
  void aRepeatedFlagLeavesTheOthersOfItsSection() {
    Options options = served("--storage.path=/data", "--data.retention=1h", "--data.retention=2h");

    assertThat(options.storage().path()).isEqualTo(Path.of("/data"));
    assertThat(options.storage().retention()).isEqualTo(Duration.ofHours(2));
  }

  @Test
  void clusterTimesMustBePositiveOnlyWhenThereIsACluster() {
    assertThat(refused("--cluster.peer-timeout=0s"))
        .contains("Options.PeerTimeout must be positive when clustering is enabled");
    assertThat(served("--cluster.peer-timeout=0s", "--cluster.listen-address=").cluster())
        .isNotNull();
    assertThat(served("--cluster.settle-timeout=0s").cluster().timing().settleTimeout()).isZero();
  }

  @Test
  void durationsAreThoseOfAlertmanagerAndOfPrometheus() {
    assertThat(served("--data.retention=1.5h").storage().retention())
        .isEqualTo(Duration.ofMinutes(90));
    assertThat(served("--data.retention=15d").storage().retention()).isEqualTo(Duration.ofDays(15));
  }

  @Test
  void anExternalUrlMayHaveBlanks() {
    assertThat(served("--web.external-url=http://am.example/x y/").web().externalUrl())
        .contains("http://am.example/x%20y/");
  }

  @Test
  void aMistypedCommandOrFlagGetsASuggestion() {
    assertThat(refused("explian", "DiskFull", "--at=1h")).endsWith("Did you mean 'explain'?");
    assertThat(refused("dmeo")).endsWith("Did you mean 'demo'?");
    assertThat(refused("--config-file=a.yml")).endsWith("Did you mean '--config.file'?");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
--cluster.listen-address= --cluster.peer=a:9094 | turns clustering off
--cluster.allow-clear-text --cluster.secret-file=a | has no effect
--ha-tracker.replica-label=a --ha-tracker.replica-label=b | replica-label is given more than once
--web.cors.origin=grafana.example | matches no site
--web.cors.origin=https://grafana.example/ | matches no site
--web.cors.origin=https://*.example | matches no site
--web.cors.origin=https://a.example,https://b.example | matches no site
""")
  void aFlagWithoutEffectGetsAWarning(String flags, String warning) {
    var request = (CommandLineReader.Request.Serve) CommandLineReader.read(flags.split(" "));
    assertThat(request.options().warnings()).singleElement().asString().contains(warning);
  }

  @Test
  void theFlagsOfTheConnectApiAreAcceptedWithAWarningForEach() {
    Options options =
        served("--api.connect.a=4", "--api.connect.b", "-1s", "--config.file", "b.yml");

    assertThat(options.configFile()).isEqualTo(Path.of("b.yml"));
    assertThat(options.warnings())
        .containsExactly(
            "--api.connect.a has no effect: Tocsin does not serve Alertmanager's Connect API",
            "--api.connect.b has no effect: Tocsin does not serve Alertmanager's Connect API");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --api.connect.a                         | expected argument for flag '--api.connect.a'
          --api.connect.a --config.file=b.yml     | expected argument for flag '--api.connect.a'
          --api.connect.a --api.connect.b=1       | expected argument for flag '--api.connect.a'
          --api.connect.a=1 --confg.file=b.yml    | --confg.file
          --api.connect.a=1 stray                 | stray
          --api.connection=1                      | --api.connection
          --auto-gomemlimit.refresh-interval=soon | flag '--auto-gomemlimit.refresh-interval':
          """)
  void aFlagWithoutEffectHidesNoMistake(String flags, String error) {
    assertThat(refused(flags.split(" "))).contains(error);
  }

  @Test
  void theRefreshIntervalOfGosMemoryLimitIsAccepted() {
    assertThat(served("--auto-gomemlimit", "--auto-gomemlimit.refresh-interval=30s").flags())
        .containsEntry("auto-gomemlimit.refresh-interval", "30s");
  }

  @Test
  void featuresAddUpAndAnEqualValueCancelsNothing() {
    var request =
        (CommandLineReader.Request.Serve)
            CommandLineReader.read(
                "--enable-feature=classic-mode",
                "--enable-feature=",
                "--enable-feature=event-recorder",
                "--auto-gomemlimit",
                "--data.retention=5d",
                "--data.retention=120h");
    assertThat(request.options().query().features())
        .containsExactlyInAnyOrder("classic-mode", "event-recorder");
    assertThat(request.options().warnings()).isEmpty();
  }

  @Test
  void thePrometheusFlagTakesWhatABrowserShows() {
    assertThat(
            served(
                    "--prometheus.url=http://a:9090/",
                    "--prometheus.url=http://b/prom/query?g0.expr=up",
                    "--prometheus.url=http://c/api/v1/query",
                    "--prometheus.url=http://query")
                .prometheusUrls())
        .map(Object::toString)
        .containsExactly("http://a:9090", "http://b/prom", "http://c", "http://query");
    assertThat(refused("--prometheus.url=prometheus:9090"))
        .contains("--prometheus.url", "http or https");
    assertThat(refused("--prometheus.url=http://a,http://b")).contains("repeat the flag");
    assertThat(refused("--prometheus.url=http://ana:secret@a"))
        .contains("tocsin.yml")
        .doesNotContain("secret");
  }
}
