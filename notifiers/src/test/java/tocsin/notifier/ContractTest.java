package tocsin.notifier;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicContainer.dynamicContainer;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import tocsin.http.Cidr;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.http.Sink;
import tocsin.http.TestNetworks;
import tocsin.integration.Fixtures;
import tocsin.integration.IntegrationKind;
import tocsin.notifier.Subjects.Subject;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;

/// Checks how every HTTP integration classifies each kind of response.
final class ContractTest {
  /// Columns: response, result, exceptions. A result is `sent`, `retry` or `fail`, followed by the
  /// metric's reason and any requested delay.
  private static final String TABLE =
      """
      success         | sent
      proxy HTML page | sent | slack slack-bot: fail clientError; \
                               wechat telegram jira rocketchat sns: retry other
      204             | sent | slack slack-bot: fail clientError; \
                               wechat telegram jira rocketchat: retry other
      302 kept        | sent
      303             | sent
      307             | sent
      307 in a circle | retry other | pushover: retry other PT5S
      307 to denied   | fail other
      400             | fail clientError
      401             | fail authError
      403             | fail authError | pagerduty-v1: retry rateLimited
      404             | fail clientError
      408             | retry clientError | pushover: retry clientError PT5S
      413             | fail clientError
      422             | fail clientError
      429, for 17 s   | retry rateLimited PT17S
      500             | retry serverError | pushover: retry serverError PT5S
      503, to a date  | retry serverError PT30S
      no server       | retry other | pushover: retry other PT5S
      reset           | retry other | pushover: retry other PT5S
      cut off         | sent | slack slack-bot wechat telegram jira rocketchat sns: retry other
      endless 200     | sent | slack slack-bot: fail clientError; \
                               wechat telegram jira rocketchat sns: retry other
      endless 400     | fail clientError
      echoed request  | fail clientError
      hangs           | retry contextDeadlineExceeded | pushover: retry contextDeadlineExceeded PT5S
      dripping head   | retry contextDeadlineExceeded | pushover: retry contextDeadlineExceeded PT5S
      dripping body   | sent | slack slack-bot wechat telegram jira rocketchat sns: \
                               retry contextDeadlineExceeded
      """;

  /// Where the decision to retry differs from Alertmanager's, which retries 5xx, network errors
  /// and, for some providers, 429.
  private static final String UNLIKE_UPSTREAM =
      """
      400           | wechat telegram
      401           | wechat telegram
      403           | wechat telegram
      404           | wechat telegram
      408           | discord googlechat incidentio jira mattermost msteams msteamsv2 opsgenie pagerduty \
                      pagerduty-v1 pushover rocketchat slack slack-bot sns twilio victorops webex webhook
      413           | wechat telegram
      422           | wechat telegram
      429, for 17 s | discord googlechat mattermost msteams msteamsv2 pagerduty-v1 pushover rocketchat slack \
                      slack-bot sns twilio victorops webex webhook
      no server     | jira
      reset         | jira
      """;

  private static final Map<String, Sink.Reply> QUICK = new LinkedHashMap<>();
  private static final Map<String, Sink.Reply> SLOW = new LinkedHashMap<>();

  static {
    QUICK.put("proxy HTML page", Sink.reply(200, "Content-Type: text/html\r\n", "<p>Hi</p>"));
    QUICK.put("204", Sink.reply(204, "", ""));
    for (int status : List.of(400, 401, 403, 404, 408, 413, 422, 500)) {
      QUICK.put(String.valueOf(status), Sink.text(status, "provider error"));
    }
    QUICK.put("429, for 17 s", Sink.reply(429, "Retry-After: 17\r\n", "slow down"));
    QUICK.put(
        "503, to a date", Sink.reply(503, "Retry-After: Sun, 16 Aug 2026 10:01:00 GMT\r\n", ""));
    QUICK.put("reset", Sink.reset());
    QUICK.put("cut off", Sink.cutOff(200));
    QUICK.put("endless 200", Sink.flood(200));
    QUICK.put("endless 400", Sink.flood(400));
    QUICK.put("echoed request", Sink.echo(400));

    QUICK.put("307 in a circle", redirect(307, "/again"));
    SLOW.put("hangs", Sink.hang());
    SLOW.put("dripping head", Sink.dripHead());
    SLOW.put("dripping body", Sink.drip(200));
  }

  private static Sink.Reply redirect(int status, String to) {
    return Sink.reply(status, "Location: " + to + "\r\n", "");
  }

  private static final Map<String, Map<String, String>> EXPECTED = table();

  /// The expected results by response and integration.
  private static Map<String, Map<String, String>> table() {
    Map<String, Map<String, String>> table = new LinkedHashMap<>();
    TABLE
        .lines()
        .forEach(line -> {
          String[] cells = line.split("\\|", -1);
          Map<String, String> row = new LinkedHashMap<>();
          Subjects.ALL.forEach(subject -> row.put(subject.name(), cells[1].strip()));
          for (String exception : cells.length < 3 ? new String[0] : cells[2].split(";")) {
            String[] who = exception.split(":");
            for (String name : who[0].strip().split(" ")) {
              assertThat(row.put(name, who[1].strip())).as(name).isEqualTo(cells[1].strip());
            }
          }
          table.put(cells[0].strip(), row);
        });
    return table;
  }

  private static String result(SendResult delivery) {
    return switch (delivery) {
      case Delivered _ -> "sent";
      case Retryable(var pause, var reason, _, _) ->
          "retry " + reason.label() + (pause.isZero() ? "" : " " + pause);
      case Refused(var reason, String _) -> "fail " + reason.label();
    };
  }

  private static SendResult send(Subject subject, String url, Network network)
      throws InterruptedException {
    return subject
        .at(url, network)
        .send(
            SendRequest.first(
                Fixtures.notification(Map.of(), Fixtures.firing("a"), Fixtures.resolved("b"))));
  }

  private static SendResult response(Subject subject, String response) throws InterruptedException {
    return switch (response) {
      case "success" -> response(subject, subject.success(), Fixtures.NETWORK);
      case "302 kept" -> redirected(subject, 302);
      case "303" -> redirected(subject, 303);
      case "307" -> redirected(subject, 307);
      case "307 to denied" -> redirectedToDenied(subject);
      case "no server" -> {
        var sink = new Sink(subject.success());
        sink.close();
        yield send(subject, sink.url(), Fixtures.NETWORK);
      }
      default -> response(subject, QUICK.get(response), Fixtures.NETWORK);
    };
  }

  private static SendResult response(Subject subject, Sink.Reply reply, Network network)
      throws InterruptedException {
    try (var sink = new Sink(reply)) {
      return send(subject, sink.url(), network);
    }
  }

  /// Redirects every request, and checks that the method and body are kept.
  private static SendResult redirected(Subject subject, int status) throws InterruptedException {
    try (var target = new Sink(subject.success());
        var sink = new Sink(redirect(status, target.url() + "/there"))) {
      SendResult delivery = send(subject, sink.url(), Fixtures.NETWORK);
      if (status != 303) {
        assertThat(target.requests().stream().map(each -> each.method() + each.body()))
            .isEqualTo(sink.requests().stream().map(each -> each.method() + each.body()).toList());
      }
      return delivery;
    }
  }

  @TestFactory
  Stream<DynamicNode> everyResponseIsClassified() {
    return EXPECTED.entrySet().stream()
        .filter(row -> !SLOW.containsKey(row.getKey()))
        .map(row ->
            dynamicContainer(
                row.getKey(),
                row.getValue().keySet().stream()
                    .map(name -> dynamicTest(name, () -> check(row.getKey(), name)))));
  }

  private static void check(String response, String name) throws InterruptedException {
    SendResult delivery = response(Subjects.named(name), response);
    assertThat(result(delivery)).isEqualTo(EXPECTED.get(response).get(name));
    assertThat(delivery.toString()).doesNotContain("secret-token").hasSizeLessThan(3_000);
    if (QUICK.get(response) != null
        && response.matches("4\\d\\d")
        && !name.equals("pagerduty-v1")) {
      assertThat(delivery.toString()).contains(response).contains("provider error");
    }
    if (response.equals("echoed request")) {
      assertThat(delivery.toString()).contains("<secret>");
    }
    if (response.equals("no server")) {
      assertThat(delivery.toString()).contains("<redacted>");
    }
    if (response.equals("307 to denied")) {
      assertThat(delivery.toString()).contains("127.0.0.1").contains("denied");
    }
  }

  /// The cases run concurrently, because each waits for a timeout.
  @Test
  void slowResponsesTimeOut() throws InterruptedException, ExecutionException {
    for (Subject subject : Subjects.ALL) {
      response(subject, "success"); // class loading could exceed the short timeout
    }
    Map<String, Future<SendResult>> responses = new LinkedHashMap<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      SLOW.forEach((response, reply) ->
          Subjects.ALL.forEach(subject ->
              responses.put(
                  response + "|" + subject.name(),
                  threads.submit(() -> response(subject, reply, Fixtures.SHORT_TIMEOUT)))));
    }
    var wrong = new ArrayList<String>();
    for (Map.Entry<String, Future<SendResult>> each : responses.entrySet()) {
      String[] cell = each.getKey().split("\\|");
      String result = result(each.getValue().get());
      if (!result.equals(EXPECTED.get(cell[0]).get(cell[1]))) {
        wrong.add(each.getKey() + ": " + result);
      }
    }
    assertThat(wrong).isEmpty();
  }

  @Test
  void everyIntegrationIsInTheTable() {
    var kinds = Integrations.KINDS.stream().map(IntegrationKind::name).toList();
    var here = new TreeSet<>(Subjects.ALL.stream().map(Subject::kind).toList());
    here.add("email");
    assertThat(here).containsExactlyInAnyOrderElementsOf(kinds);
  }

  @Test
  void retryDifferencesFromAlertmanagerAreListed() {
    EXPECTED.forEach((response, row) -> {
      if (!response.matches("[45]\\d\\d.*|no server|reset")) {
        return;
      }
      String unlike =
          row.keySet().stream()
              .filter(name -> row.get(name).startsWith("retry") != retries(name, response))
              .sorted()
              .collect(Collectors.joining(" "));
      assertThat(unlike).as(response).isEqualTo(unlike(response));
    });
  }

  private static String unlike(String response) {
    return UNLIKE_UPSTREAM
        .lines()
        .filter(line -> line.split("\\|")[0].strip().equals(response))
        .map(line -> line.split("\\|")[1].strip())
        .map(names -> Stream.of(names.split(" +")).sorted().collect(Collectors.joining(" ")))
        .findFirst()
        .orElse("");
  }

  /// Whether Alertmanager 0.34 retries.
  private static boolean retries(String name, String response) {
    if (List.of("wechat", "telegram").contains(name)) {
      return true;
    }
    if (!Character.isDigit(response.charAt(0))) {
      return !name.equals("jira");
    }
    int status = Integer.parseInt(response.substring(0, 3));
    return status >= 500
        || (status == 429 && List.of("pagerduty", "opsgenie", "jira", "incidentio").contains(name))
        || (status == 403 && name.equals("pagerduty-v1"));
  }

  @Test
  void userAgentIsUpstreams() throws InterruptedException {
    for (Subject subject : Subjects.ALL) {
      try (var sink = new Sink(subject.success())) {
        send(subject, sink.url(), Fixtures.NETWORK);
        assertThat(sink.requests())
            .as(subject.name())
            .isNotEmpty()
            .allMatch(each -> each.header("User-Agent").equals("Alertmanager/0.34.0"));
      }
    }
  }

  /// Denies loopback once the first request has arrived, then redirects to a second local server.
  private static SendResult redirectedToDenied(Subject subject) throws InterruptedException {
    try (var network = TestNetworks.network(Destinations.DEFAULT, Map.of());
        var target = new Sink(subject.success())) {
      Sink.Reply denyAndRedirect =
          (socket, sink) -> {
            network.use(new Destinations(List.of(), List.of(Cidr.parse("127.0.0.0/8"))));
            redirect(307, target.url()).to(socket, sink);
          };
      SendResult delivery = response(subject, denyAndRedirect, network);
      assertThat(target.requests()).isEmpty();
      return delivery;
    }
  }
}
