package tocsin.discord;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.integration.Json;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

final class DiscordTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new DiscordKind(),
        Map.of(),
        "{webhook_url: '"
            + url
            + "/secret-token', content: c, username: u, avatar_url: 'http://a'}");
  }

  private static Sink.Reply success() {
    return Sink.reply(204, "", "");
  }

  @Test
  void anEmbedIsPosted() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().json())
          .isEqualTo(
              Json.object(
                  """
                  {"content":"c","embeds":[{"title":"<discord.default.title>",
                   "description":"<discord.default.message>","color":10038562}],
                   "username":"u","avatar_url":"http://a"}
                  """));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/hook, /hook?wait=true",
    "/hook?thread_id=1, /hook?thread_id=1&wait=true",
    "/hook?wait=false, /hook?wait=false"
  })
  void discordIsAskedToConfirmTheMessage(String configured, String requested)
      throws InterruptedException {
    try (var sink = new Sink(success())) {
      Fixtures.read(new DiscordKind(), Map.of(), "{webhook_url: '" + sink.url() + configured + "'}")
          .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().target()).isEqualTo(requested);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/api/webhooks/1/t, '{\"retry_after\": 300}', PT0.3S",
    "/api/v6/webhooks/1/t, '{\"retry_after\": 0.3}', PT0.3S",
    "/api/v10/webhooks/1/t, '{\"retry_after\": 300}', PT5M",
    "/api/webhooks/1/t, error code: 1015, PT5M"
  })
  void theUnitOfRetryAfterDependsOnTheVersion(String path, String body, Duration pause)
      throws InterruptedException {
    try (var sink = new Sink(Sink.reply(429, "Retry-After: 300\r\n", body))) {
      assertThat(
              notifier(sink.url() + path)
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a")))))
          .isInstanceOfSatisfying(
              SendResult.Retryable.class, later -> assertThat(later.pause()).isEqualTo(pause));
    }
  }

  @Test
  void aResolvedEmbedIsGreen() throws InterruptedException {
    try (var sink = new Sink(success())) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.resolved("a"))));
      assertThat(sink.request().json())
          .isEqualTo(
              Json.object(
                  """
                  {"content":"c","embeds":[{"title":"<discord.default.title>",
                   "description":"<discord.default.message>","color":3066993}],
                   "username":"u","avatar_url":"http://a"}
                  """));
    }
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new DiscordKind(), "{}"))
        .contains("one of webhook_url or webhook_url_file must be configured");
    assertThat(Fixtures.problems(new DiscordKind(), "{webhook_url: http://x, webhook_url_file: y}"))
        .contains("at most one of webhook_url & webhook_url_file must be configured");
  }
}
