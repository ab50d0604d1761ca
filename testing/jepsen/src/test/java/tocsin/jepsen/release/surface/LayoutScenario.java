package tocsin.jepsen.release.surface;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Waiting;

/// Sends alerts through a member that has `layout: tocsin` for all receivers.
///
/// The layout's text is for people, so its wording and arrangement may change. Of that text, only
/// the links and some facts are listed. Everything else is listed as it was sent.
final class LayoutScenario {
  private static final String ALERT =
      """
      [{"labels": {"alertname": "DiskFull", "instance": "db1", "severity": "critical"},
        "annotations": {"summary": "Only 3 GB are free", "runbook_url": "http://runbook.example/disk",
                        "dashboard_url": "http://dashboard.example/disk"},
        "generatorURL": "http://prometheus.example/graph",
        "startsAt": "2020-01-01T00:00:00Z"%s}]
      """;

  /// The sections of Slack and mail, except those with `layout: alertmanager`.
  private static final Pattern HAS_LAYOUT =
      Pattern.compile("(/slack/|/api/|mail to )(?!alertmanager|reverted).*");

  /// The parts of a message that hold text for people, in the entries of [PayloadSurface].
  private static final List<Part> PARTS =
      List.of(
          new Part("push text", "\\$\\.(text|attachments\\[\\d+]\\.fallback) = .*"),
          new Part("content", "\\$\\.(blocks|attachments)\\b.*"),
          new Part("subject", "message header subject = .*"),
          new Part("content", "message(\\[| body).*"));

  /// What the alerts say, and what the fields of `integrations.yml` put in the layout's place.
  private static final List<String> FACTS =
      List.of(
          "DiskFull",
          "db1",
          "Only 3 GB are free",
          "HighLoad",
          "[FIRING] HighLoad",
          "pretext",
          "Severity firing",
          "é firing");

  private static final Pattern LINK = Pattern.compile("http://[^\\s\"|<>\\\\]+");
  private static final Pattern BODY_TYPE = Pattern.compile("content-type = \"(text/\\w+)");

  private final ObservedMember member;
  private final MockServices mocks;

  /// What the receiver `all` has sent.
  private final Listing ofAll = new Listing();

  private record Part(String name, String entries) {}

  LayoutScenario(ObservedMember member, MockServices mocks) {
    this.member = member;
    this.mocks = mocks;
  }

  /// Sends the alert of [PayloadSurface], and one that is silenced before it resolves.
  void run(Listing payloads) throws IOException, MessagingException {
    new PayloadSurface(ofAll).fireAndResolve(member, mocks);
    var sent = new Listing();
    var surface = new PayloadSurface(sent);
    surface.list("firing", mocks, this::fire);
    surface.list("resolved while muted", mocks, this::silenceAndResolve);

    var resolved = new TreeSet<>(sent.sections());
    resolved.removeIf(section -> !section.endsWith(" resolved while muted"));
    payloads.add("resolutions of a muted alert", "only " + resolved);
    payloads.addAll(sent.only(HAS_LAYOUT.asMatchPredicate().negate()));
    for (Listing each : List.of(ofAll, sent)) {
      for (String section : each.only(HAS_LAYOUT.asMatchPredicate()).sections()) {
        list(payloads, "layout: " + section, each.entries(section));
      }
    }
  }

  /// Every integration but Slack and mail sends what it does without the setting, and so does one
  /// with `layout: alertmanager`.
  void assertOthersEqual(Listing withoutSetting) {
    Listing others = ofAll.only(HAS_LAYOUT.asMatchPredicate().negate());
    assertThat(others.sections()).anyMatch(section -> section.startsWith("/telegram/"));
    assertThat(others.missingFrom(withoutSetting))
        .as("entries that a global layout adds to other payloads")
        .isEmpty();
    assertThat(withoutSetting.only(others.sections()::contains).missingFrom(others))
        .as("entries that a global layout removes from other payloads")
        .isEmpty();
  }

  private void fire() {
    member.json("POST /api/v2/alerts", ALERT.formatted(""));
    awaitDeliveries(7);
  }

  /// Six of the seven integrations send the resolution.
  private void silenceAndResolve() {
    Instant now = Instant.now();
    member.json(
        "POST /api/v2/silences",
        """
        {"matchers": [{"name": "alertname", "value": "DiskFull", "isRegex": false}],
         "startsAt": "%s", "endsAt": "%s", "createdBy": "a", "comment": "b"}
        """
            .formatted(now, now.plus(Duration.ofHours(1))));
    member.json("POST /api/v2/alerts", ALERT.formatted(", \"endsAt\": \"2020-01-01T01:00:00Z\""));
    awaitDeliveries(7 + 6);
    // Any other resolution would be sent by the next flush.
    Waiting.pause(Duration.ofSeconds(2));
  }

  private void awaitDeliveries(int count) {
    member.await(
        "/api/tocsin/v1/history?filter=alertname=DiskFull&event=delivered",
        count + " deliveries of DiskFull",
        body -> assertThat(Http.parse(body)).hasSizeGreaterThanOrEqualTo(count));
  }

  private static void list(Listing payloads, String section, Set<String> entries) {
    for (String entry : entries) {
      Part part =
          PARTS.stream()
              .filter(each -> entry.matches("(?s)" + each.entries()))
              .findFirst()
              .orElse(null);
      if (part == null) {
        payloads.add(section, entry);
      } else {
        listText(payloads, section, part.name(), entry);
      }
    }
  }

  private static void listText(Listing payloads, String section, String part, String entry) {
    payloads.add(section, "has " + part);
    BODY_TYPE
        .matcher(entry)
        .results()
        .forEach(type -> payloads.add(section, "has a body of " + type.group(1)));
    String value = entry.substring(entry.indexOf(" = ") + 1).replace("&amp;", "&");
    LINK.matcher(value)
        .results()
        .forEach(link -> payloads.add(section, part + " links to " + link.group()));
    String words = LINK.matcher(value).replaceAll("");
    FACTS.stream()
        .filter(words::contains)
        .forEach(fact -> payloads.add(section, part + " says " + fact));
  }
}
