package tocsin.jepsen.proxy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Daemon;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.process.WebhookSink.Answer;
import tocsin.net.FreePort;

/// A member between real proxies: it reaches its receiver and its storage through one, and
/// Prometheus sends it alerts and samples through one. The proxy's CA is known only from
/// `SSL_CERT_FILE`.
@Tag("peers")
@Jvms(2)
final class ReverseProxyIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(2);
  private static final Answer SLOW = new Answer(200, Duration.ofMillis(50));
  private static final String FAILED_REQUESTS = "alertmanager_notification_requests_failed_total";
  private static final String FAILED_EVALUATIONS = "prometheus_rule_evaluation_failures_total";
  private static final String EVALUATIONS = "prometheus_rule_evaluations_total";
  private static final int GROUPS = 20;

  @TempDir private Path folder;
  private final int tlsPort = FreePort.find();
  private final int plainPort = FreePort.find();
  private final String storage = "127.0.0.1:" + FreePort.find();

  @ParameterizedTest
  @EnumSource
  void noPageIsLostOrRepeated(ReverseProxy.Kind kind) throws Exception {
    Path pem = certificate();
    resolveProxyTo("127.0.0.1");
    try (var sink = new WebhookSink("127.0.0.1");
        var prometheus = prometheus();
        var cluster = cluster(pem)) {
      Member member = cluster.member(0);
      var routes =
          new ReverseProxy.Routes(
              tlsPort,
              plainPort,
              pem,
              URI.create(sink.url()).getAuthority(),
              storage,
              member.place().webAddress());
      try (var proxy = new ReverseProxy(kind, "127.0.0.1", routes, folder);
          var _ = new ReverseProxy(kind, "127.0.0.2", routes, folder)) {
        prometheus.start();
        Waiting.until(
            "Prometheus is ready", TIMEOUT, () -> Http.get(storage("/-/ready")).status() == 200);
        cluster.start();
        sink.answerWith(SLOW);
        limitsAndReloadsFailNoEvaluation(member, sink, proxy);
        prometheusReachesTheMember(member, sink);
        aFrozenReceiverIsRetried(member, sink);
        aFrozenProxyIsLeftForTheNewAddress(member, sink, proxy);
        // Only the requests that timed out have an unknown outcome.
        assertThat(sink.pages())
            .filteredOn(page -> page.receiver().equals("pager"))
            .extracting(page -> page.groupKey() + page.status())
            .doesNotHaveDuplicates();
      }
    }
  }

  private void limitsAndReloadsFailNoEvaluation(
      Member member, WebhookSink sink, ReverseProxy proxy) {
    double failed = awaitSuccessfulEvaluations(member);
    post(member, "Limited", 0, 100);
    awaitPages(sink, "Limited", 100);
    assertThat(metric(member.uri("/metrics"), FAILED_REQUESTS)).as(member.daemon()::tail).isZero();
    for (int i = 0; i < 4; i++) {
      post(member, "Reloaded", 25 * i, 25);
      proxy.reload();
    }
    awaitPages(sink, "Reloaded", 100);
    assertThat(awaitSuccessfulEvaluations(member)).as(member.daemon()::tail).isEqualTo(failed);
  }

  private void prometheusReachesTheMember(Member member, WebhookSink sink) {
    awaitPages(sink, "FromPrometheus", 1);
    Waiting.until(
        "samples arrive",
        TIMEOUT,
        () -> !Http.get(member.uri("/api/v1/query?query=up")).json().at("/data/result").isEmpty());
    assertThat(metric(storage("/metrics"), "prometheus_remote_storage_samples_failed_total"))
        .isZero();
  }

  private void aFrozenReceiverIsRetried(Member member, WebhookSink sink) {
    double failed = metric(member.uri("/metrics"), FAILED_REQUESTS);
    sink.answerWith(Answer.NONE);
    post(member, "Frozen", 0, 5);
    Waiting.until(
        "the requests time out",
        TIMEOUT,
        () -> metric(member.uri("/metrics"), FAILED_REQUESTS) >= failed + 5);
    sink.answerWith(SLOW);
    awaitPages(sink, "Frozen", 5);
  }

  private void aFrozenProxyIsLeftForTheNewAddress(
      Member member, WebhookSink sink, ReverseProxy proxy) throws IOException {
    double failed = metric(member.uri("/metrics"), FAILED_REQUESTS);
    resolveProxyTo("127.0.0.2");
    proxy.freeze();
    post(member, "Moved", 0, 1);
    awaitPages(sink, "Moved", 1);
    assertThat(metric(member.uri("/metrics"), FAILED_REQUESTS) - failed).isLessThanOrEqualTo(2);
    awaitSuccessfulEvaluations(member);
  }

  /// Waits until two rounds of evaluations succeed, and returns the number of failures so far.
  private static double awaitSuccessfulEvaluations(Member member) {
    URI metrics = member.uri("/metrics");
    Waiting.until(
        "the rules are evaluated",
        TIMEOUT,
        () -> {
          double failed = metric(metrics, FAILED_EVALUATIONS);
          double start = metric(metrics, EVALUATIONS);
          Waiting.until(
              "two rounds have run",
              TIMEOUT,
              () -> metric(metrics, EVALUATIONS) >= start + 2 * GROUPS);
          return metric(metrics, FAILED_EVALUATIONS) == failed;
        });
    return metric(metrics, FAILED_EVALUATIONS);
  }

  private static void post(Member member, String name, int first, int count) {
    String alerts =
        IntStream.range(first, first + count)
            .mapToObj(
                i -> "{\"labels\":{\"alertname\":\"%s\",\"instance\":\"%d\"}}".formatted(name, i))
            .collect(Collectors.joining(",", "[", "]"));
    Waiting.until(
        "the alerts are accepted",
        TIMEOUT,
        () -> Http.post(member.uri("/api/v2/alerts"), alerts).status() == 200);
  }

  private static void awaitPages(WebhookSink sink, String name, int count) {
    Waiting.until(
        count + " pages for " + name,
        TIMEOUT,
        () ->
            sink.pages().stream()
                    .filter(page ->
                        page.answered() == 200 && page.alerts().getFirst().name().equals(name))
                    .map(WebhookSink.Page::groupKey)
                    .distinct()
                    .count()
                == count);
  }

  private static double metric(URI metrics, String name) {
    var series = new ArrayList<String>();
    Waiting.until(
        name + " is exposed",
        TIMEOUT,
        () ->
            series.addAll(
                Http.get(metrics)
                    .required()
                    .body()
                    .lines()
                    .filter(line -> line.startsWith(name))
                    .toList()));
    return series.stream()
        .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
        .sum();
  }

  private URI storage(String path) {
    return URI.create("http://" + storage + path);
  }

  private void resolveProxyTo(String address) throws IOException {
    Files.move(
        Files.writeString(
            folder.resolve("hosts.new"), "127.0.0.1 localhost\n" + address + " proxy.test\n"),
        folder.resolve("hosts"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  private Path certificate() {
    Path pem = folder.resolve("proxy.pem");
    String command =
        "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj"
            + " /CN=proxy -addext subjectAltName=DNS:proxy.test -keyout %1$s -out %1$s";
    Commands.run(List.of(command.formatted(pem).split(" "))).required();
    return pem;
  }

  private Daemon prometheus() throws IOException {
    Files.writeString(
        folder.resolve("always.yml"),
        "groups: [{name: g, rules: [{alert: FromPrometheus, expr: up}]}]");
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [always.yml]
            scrape_configs:
            - job_name: self
              static_configs: [{targets: ['%1$s']}]
              metric_relabel_configs: [{source_labels: [__name__], regex: .+, action: drop}]
            alerting: {alertmanagers: [{static_configs: [{targets: ['127.0.0.1:%2$d']}]}]}
            remote_write:
            - {url: 'http://127.0.0.1:%2$d/api/v1/write', queue_config: {batch_send_deadline: 200ms}}
            """
                .formatted(storage, plainPort));
    return new Daemon(
        "prometheus",
        folder.resolve("prometheus.log"),
        List.of(
            Commands.require("prometheus").toString(),
            "--config.file=" + config,
            "--storage.tsdb.path=" + folder.resolve("tsdb"),
            "--storage.remote.flush-deadline=1s",
            "--rules.alert.resend-delay=1s",
            "--web.listen-address=" + storage));
  }

  private Cluster cluster(Path pem) throws IOException {
    Files.writeString(
        folder.resolve("rules.yml"),
        IntStream.range(0, GROUPS)
            .mapToObj("- {name: g%1$d, rules: [{alert: Down, expr: up%1$d == 0}]}\n"::formatted)
            .collect(Collectors.joining("", "groups:\n", "")));
    Path own =
        Files.writeString(
            folder.resolve("tocsin.yml"),
            """
            rule_files: [rules.yml]
            evaluation: {interval: 1s, query_offset: 0s}
            storages: [{name: central, query: {urls: ["https://proxy.test:%d"], timeout: 10s}}]
            storage: {rules: central, api: local}
            """
                .formatted(tlsPort));
    Path routing =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            """
            route:
              receiver: pager
              group_by: ['...']
              group_wait: 0s
              routes: [{receiver: impatient, matchers: ['alertname=~"Frozen|Moved"']}]
            receivers:
            - {name: pager, webhook_configs: [{url: "%1$s"}]}
            - {name: impatient, webhook_configs: [{url: "%1$s", timeout: 3s}]}
            """
                .formatted("https://proxy.test:" + tlsPort + "/hook"));
    var host =
        new Host(
            "127.0.0.1",
            List.of(
                "env",
                "SSL_CERT_FILE=" + pem,
                "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1 -Dsun.net.inetaddr.ttl=0"
                    + " -Djdk.net.hosts.file="
                    + folder.resolve("hosts")),
            Optional.empty());
    return Cluster.on(
        List.of(host), new Product.Tocsin(List.of("--tocsin.config=" + own)), folder, routing);
  }
}
