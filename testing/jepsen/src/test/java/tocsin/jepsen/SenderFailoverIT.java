package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// What a peer does after the sending member is killed. The tests share three members, and each has
/// its own receiver.
@Tag("long")
@Order(3)
@Jvms(3)
final class SenderFailoverIT {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final Duration QUIET = Duration.ofSeconds(8);
  private static final String TITLE =
      """
      {{ .CommonLabels.host | trimSuffix ":80" }} {{ mul .CommonLabels.kb 1024 | humanize1024 }}\
      """;
  private static final String CONFIG =
      """
      route:
        receiver: hook
        group_by: [alertname]
        group_wait: 1s
        group_interval: 2s
        routes:
        - {matchers: [alertname=Thread], receiver: thread}
        - {matchers: [alertname=Template], receiver: template, group_interval: 1s, repeat_interval: 2s}
      receivers:
      - name: hook
        webhook_configs: [{url: '%s'}]
      - name: thread
        slack_configs:
        - app_token: xoxb-1
          app_url: %s
          channel: '#ops'
          send_resolved: true
          update_message: true
          thread_replies: true
          title: '{{ .Status }} {{ range .Alerts.Firing }}{{ .Labels.instance }}{{ end }}'
      - name: template
        slack_configs:
        - {app_token: xoxb-1, app_url: '%s', channel: '#ops', title: '%s'}
      """;

  private static WebhookSink hook;
  private static FakeSlack thread;
  private static FakeSlack template;
  private static Cluster cluster;

  @BeforeAll
  static void configureThreeMembers(@TempDir Path folder) throws IOException {
    hook = new WebhookSink("127.0.0.1");
    thread = new FakeSlack();
    template = new FakeSlack();
    Path config =
        Files.writeString(
            folder.resolve("alertmanager.yml"),
            CONFIG.formatted(hook.url(), thread.url(), template.url(), TITLE));
    var product = new Product.Tocsin(List.of("--enable-feature=receiver-name-in-metrics"));
    var hosts = List.of(Host.LOOPBACK, Host.LOOPBACK, Host.LOOPBACK);
    cluster = Cluster.on(hosts, product, folder, config);
  }

  @BeforeEach
  void startEveryStoppedMember() {
    cluster.startStopped();
  }

  @AfterAll
  static void stopAll() {
    cluster.close();
    hook.close();
    thread.close();
    template.close();
  }

  @Test
  void aPeerTakesOverWithoutADuplicate() {
    hook.answerWith(new WebhookSink.Answer(503, Duration.ZERO));
    fire(cluster.member(0), "'alertname': 'Handover'");
    killSender("alertmanager_notification_requests_total", "hook");
    hook.answerWith(new WebhookSink.Answer(200, Duration.ZERO));

    until("another member sends", () -> hook.notificationCount("Handover", "firing") >= 1);
    Waiting.pause(QUIET);
    assertThat(hook.notificationCount("Handover", "firing"))
        .as("pages %s", hook.pages())
        .isEqualTo(1);
  }

  /// The group keeps its Slack message and thread, and a deleted message is replaced.
  @Test
  void aPeerUpdatesTheSlackMessage() {
    String labels = "'alertname': 'Thread', 'instance': '%s'";
    fire(cluster.member(0), labels.formatted("a"));
    until("posted", () -> thread.messages().equals(List.of("firing a")));
    until("recorded", () -> cluster.members().stream().anyMatch(SenderFailoverIT::hasRecorded));
    Member sender = killSender("alertmanager_notifications_total", "thread");
    List<Member> peers = peersOf(sender);

    fire(peers.getFirst(), labels.formatted("b"));
    until("updated", () -> thread.messages().equals(List.of("firing ab")));
    until("replied", () -> thread.answers().equals(List.of("firing ab")));

    thread.clear();
    fire(peers.getLast(), labels.formatted("c"));
    until("posted again", () -> thread.messages().equals(List.of("firing abc")));

    sender.start();
    cluster.awaitWhole();
    for (String instance : List.of("a", "b", "c")) {
      post(sender, labels.formatted(instance), ", 'endsAt': '2020-01-01T00:00:00Z'");
    }
    until("resolved", () -> thread.messages().equals(List.of("resolved ")));
    until("replied with the resolution", () -> thread.answers().contains("resolved "));
  }

  @Test
  void aPeerRendersTheSameText() {
    fire(cluster.member(0), "'alertname': 'Template', 'host': 'db:80', 'kb': '1536'");
    until("a repeat", () -> template.messages().size() > 1);
    Member sender = killSender("alertmanager_notifications_total", "template");

    // One message of the killed member may still be in flight.
    int sent = template.messages().size() + 1;
    until("the peer's repeat", () -> template.messages().size() > sent);
    assertThat(template.messages()).containsOnly("db 1.5Mi");
    String group =
        URLEncoder.encode(
            "{}/{alertname=\"Template\"}:{alertname=\"Template\"}", StandardCharsets.UTF_8);
    var preview = peersOf(sender).getFirst().uri("/api/tocsin/v1/template/render?group=" + group);
    assertThat(Http.post(preview, TITLE).body()).isEqualTo("db 1.5Mi");
  }

  private static void fire(Member at, String labels) {
    post(at, labels, "");
  }

  private static void post(Member at, String labels, String fields) {
    String json = ("[{'labels': {" + labels + "}" + fields + "}]").replace('\'', '"');
    Http.post(at.uri("/api/v2/alerts"), json).required();
  }

  /// Whether the member knows of a successful notification of the receiver `thread`.
  private static boolean hasRecorded(Member member) {
    return Http.get(member.uri("/api/tocsin/v1/receivers"))
        .json()
        .valueStream()
        .filter(integration -> integration.path("receiver").asText().equals("thread"))
        .anyMatch(integration -> integration.has("lastSuccess"));
  }

  /// Waits until a member's counter shows that it sends to the receiver, and kills that member.
  private static Member killSender(String counter, String receiver) {
    until("a member sends to " + receiver, () -> sender(counter, receiver).isPresent());
    Member sender = sender(counter, receiver).orElseThrow();
    sender.daemon().killHard();
    return sender;
  }

  private static Optional<Member> sender(String counter, String receiver) {
    String counted = counter + "\\{.*receiver_name=\"" + receiver + "\".* [1-9].*";
    return cluster.members().stream()
        .filter(member ->
            Http.get(member.uri("/metrics"))
                .required()
                .body()
                .lines()
                .anyMatch(line -> line.matches(counted)))
        .findFirst();
  }

  private static List<Member> peersOf(Member member) {
    return cluster.members().stream().filter(other -> other != member).toList();
  }

  private static void until(String what, Callable<Boolean> condition) {
    try {
      Waiting.until(what, TIMEOUT, condition);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + cluster.logs(), e);
    }
  }
}
