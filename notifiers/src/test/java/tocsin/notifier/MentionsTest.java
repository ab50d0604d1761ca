package tocsin.notifier;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.alert.Alert;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Markup;
import tocsin.notify.SendRequest;

/// A label cannot mention anyone through a default template, and users' own templates still can.
final class MentionsTest {
  private static final String LABEL = "<!channel> <@all> @here marker";

  private static String sent(String name, String field, String value, Path... templates)
      throws Exception {
    Subjects.Subject subject = Subjects.named(name);
    Alert alert = Fixtures.firing(LABEL);
    try (var sink = new Sink().then(subject.success())) {
      subject
          .with(sink.url(), Fixtures.withTemplates(templates), field, value)
          .send(SendRequest.first(Fixtures.notification(alert)));
      return sink.requests().getLast().json().toString();
    }
  }

  @ParameterizedTest
  @CsvSource({
    "slack,title",
    "slack-bot,fallback",
    "mattermost,text",
    "rocketchat,title",
    "discord,message",
    "webex,message",
    "telegram,message",
    "wechat,message"
  })
  void onlyUsersOwnTemplatesCanMention(String name, String field) throws Exception {
    for (String template : new String[] {"null", "'{{ template \"missing\" . }}'"}) {
      assertThat(sent(name, field, template))
          .contains("marker")
          .doesNotContain("<!channel", "<@all", "@here");
    }
    assertThat(sent(name, field, "'@here {{ template \"__subject\" . }}'"))
        .containsOnlyOnce("@here");
    assertThat(sent(name, field, "'{{ .CommonLabels.instance }}'")).contains("@here marker");
  }

  @Test
  void redefinedDefaultsAreUnchanged(@TempDir Path folder) throws Exception {
    Path own =
        Files.writeString(
            folder.resolve("own.tmpl"),
            """
            {{ define "slack.default.text" }}<!here> <https://wiki.example|runbook>{{ end }}
            {{ define "__alertmanagerURL" }}https://own.example/?a&b{{ end }}
            """);

    assertThat(sent("slack", "title", "null", own))
        .contains(
            "<!here> <https://wiki.example|runbook>",
            "title_link=https://own.example/?a&b",
            "&lt;!channel&gt;")
        .doesNotContain("<!channel");
  }

  @Test
  void addressesAndLinksStayUsable() {
    String text = "ops@example.org ops@all.example https://blog.example/@ops getty@tty1 a < b";

    assertThat(Markup.CHAT.escape(text)).isEqualTo(text);
    assertThat(Markup.CHAT.escape("a/@channel _@ann")).isEqualTo("a/@\u200bchannel _@\u200bann");
  }
}
