package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;

/// Keeps mail deferred for one of its two recipients while a member changes its version.
final class DeferredMail implements AutoCloseable {
  static final String ROUTE = "{matchers: [alertname=~Mailed.*], receiver: mail}";

  /// A section of `tocsin.yml` that turns the layout on.
  static final String LAYOUT = "messages: {layout: tocsin}\n";

  private static final String ACCEPTED = "accepted@example.org";
  private static final String GREYLISTED = "greylisted@example.org";

  private final MailSink server = new MailSink();
  private final List<String> alerts = new ArrayList<>();
  private final Duration timeout;

  DeferredMail(Duration timeout) throws IOException {
    this.timeout = timeout;
  }

  /// A further item for the list of receivers.
  String receiver() {
    return """
    , {name: mail, email_configs: [{smarthost: '%s', require_tls: false, from: tocsin@example.org, \
    to: '%s, %s', headers: {Subject: '{{ .GroupLabels.alertname }}'}}]}\
    """
        .formatted(server.address(), ACCEPTED, GREYLISTED);
  }

  /// The alert of each mail so far.
  List<String> alerts() {
    return List.copyOf(alerts);
  }

  /// Posts an alert to each member, and waits until one recipient has their mails.
  void send(Member... members) {
    server.greylist(GREYLISTED);
    List<String> earlier = alerts();
    for (Member member : members) {
      String name = "Mailed" + alerts.size();
      Http.post(
              member.uri("/api/v2/alerts"),
              "[{\"labels\": {\"alertname\": \"%s\"}}]".formatted(name))
          .required();
      alerts.add(name);
    }
    for (Member member : members) {
      Waiting.until(
          member.name() + " has the alerts of all mails",
          timeout,
          () ->
              Http.get(member.uri("/api/v2/alerts"))
                  .required()
                  .json()
                  .findValuesAsText("alertname")
                  .containsAll(alerts));
    }
    awaitMails(ACCEPTED);
    assertThat(subjects(GREYLISTED)).containsExactlyInAnyOrderElementsOf(earlier);
  }

  /// Call it while the cluster is whole: members that cannot reach each other may both retry.
  void endGreylisting() {
    server.greylist();
  }

  void awaitRetries() {
    awaitMails(GREYLISTED);
    assertEachArrivedOnce();
  }

  void assertEachArrivedOnce() {
    for (String recipient : List.of(ACCEPTED, GREYLISTED)) {
      assertThat(subjects(recipient)).as(recipient).containsExactlyInAnyOrderElementsOf(alerts);
    }
  }

  /// Alertmanager's default mail has no plain text. Retries by the other version count too.
  void assertEachHasTheLayout() {
    assertThat(server.mails())
        .map(MailSink.Mail::message)
        .isNotEmpty()
        .allMatch(message -> message.contains("Content-Type: text/plain"));
  }

  private void awaitMails(String recipient) {
    Waiting.until(
        recipient + " has " + alerts, timeout, () -> subjects(recipient).containsAll(alerts));
  }

  private List<String> subjects(String recipient) {
    return server.mails().stream()
        .filter(mail -> mail.reached(recipient))
        .map(mail -> mail.message().replaceFirst("(?s).*?Subject: (\\w+).*", "$1"))
        .toList();
  }

  @Override
  public void close() throws IOException {
    server.close();
  }
}
