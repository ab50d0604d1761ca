package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// Uses, during a rolling upgrade of two members, what they share about incidents: the events of a
/// sender, taken groups, notes and pages by hand.
final class IncidentFeatures {
  static final String PAGE = "TocsinPage";

  private static final String KEY = "0123456789abcdef0123456789abcdef";

  /// An entry of `event_senders`.
  static final String SENDER = "uptime: {routing_key: " + KEY + "}";

  private static final String OWN = "/api/tocsin/v1";

  /// Each is the name of a responder, and the text of a note and of a page.
  private final List<String> names = new ArrayList<>();

  /// Sends an event, and pages the receiver `pager` and the person `manager`. Returns the alerts
  /// that must each be sent once.
  List<String> write(Member member, String name) {
    String alert = name + "Event";
    Http.post(
            member.uri(OWN + "/events"),
            Map.of("Authorization", "Bearer " + KEY, "Content-Type", "application/json"),
            "{\"alerts\": [{\"status\": \"firing\", \"labels\": {\"alertname\": \"%s\"}}]}"
                .formatted(alert)
                .getBytes(StandardCharsets.UTF_8))
        .required();
    for (String receiver : List.of("pager", "person:manager")) {
      post(
          member,
          "/pages",
          "{\"receiver\": \"" + receiver + "\", \"createdBy\": \"a\", \"note\": \"%s\"}",
          name);
    }
    return List.of(alert, PAGE, PAGE);
  }

  /// Takes the group of the event's alert, which has been sent, and adds a note.
  void respond(Member member, String name) {
    String group = "\"matchers\": [\"alertname=%sEvent\"], \"group\": true, \"createdBy\": \"%<s\"";
    post(member, "/acks", "{" + group + "}", name);
    post(member, "/notes", "{" + group + ", \"text\": \"%<s\"}", name);
    names.add(name);
  }

  /// Waits until the receiver and the person each have one page from every responder so far.
  void awaitPages(WebhookSink sink, Duration timeout) {
    Waiting.until(
        "the pages by hand are delivered",
        timeout,
        () -> sink.notificationCount(PAGE, "firing") >= 2L * names.size());
    assertThat(sink.pages())
        .filteredOn(page -> page.alerts().getFirst().name().equals(PAGE))
        .map(WebhookSink.Page::receiver)
        .containsExactlyInAnyOrderElementsOf(
            names.stream().flatMap(_ -> Stream.of("pager", "manager")).toList());
  }

  /// The member has every acknowledgement, note and page of the responders so far.
  void assertState(Member member) {
    assertThat(get(member, "/acks").findValuesAsText("createdBy"))
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(get(member, "/notes").findValuesAsText("text"))
        .containsExactlyInAnyOrderElementsOf(names);
    assertThat(get(member, "/pages").findValuesAsText("note")).containsAll(names);
  }

  private static void post(Member member, String path, String body, String name) {
    Http.post(member.uri(OWN + path), body.formatted(name)).required();
  }

  private static JsonNode get(Member member, String path) {
    return Http.get(member.uri(OWN + path)).required().json();
  }
}
