package tocsin.slack;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Redaction;
import tocsin.http.Secret;
import tocsin.integration.Defaults;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.SendResults;
import tocsin.integration.Urls;
import tocsin.notify.SendResult;

/// Reports the result of a click through its response URL, which works for messages from both bots
/// and incoming webhooks. Its methods block.
public final class SlackResponder {
  private static final Set<String> SLACK_ORIGINS =
      Set.of("https://hooks.slack.com", "https://hooks.slack-gov.com");
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration MAX_PAUSE = Duration.ofMinutes(1);

  private final HttpSender sender;
  private final Secret apiUrl;

  /// Waits before a retry.
  @FunctionalInterface
  public interface Sleeper {
    /// Blocks for a duration.
    void sleep(Duration duration) throws InterruptedException;
  }

  /// Uses the integration's proxy and TLS settings, but not its credentials.
  SlackResponder(Defaults defaults, HttpSettings http, Secret apiUrl) {
    this.sender =
        defaults.sender(
            new HttpSettings(
                new HttpSettings.Authorization.None(),
                http.tls(),
                false,
                http.http2(),
                http.proxy(),
                Map.of()));
    this.apiUrl = apiUrl;
  }

  /// Adds a note to the message, or posts the note if the message cannot be replaced.
  ///
  /// @param what such as `2 alerts silenced`
  public SendResult confirm(SlackClick click, String what, Instant until, Sleeper sleeper)
      throws InterruptedException {
    String note =
        "%s by <@%s> until <!date^%d^{date_short_pretty} {time}|%s>"
            .formatted(
                what,
                click.userId(),
                until.getEpochSecond(),
                until.truncatedTo(ChronoUnit.SECONDS));
    if (!click.message().isEmpty()
        && post(click, new ClickedMessage(click, note).replacement(), sleeper)
            instanceof SendResult.Delivered delivered) {
      return delivered;
    }
    return post(click, reply("in_channel", note), sleeper);
  }

  /// Shows an error to the user who clicked.
  public SendResult reject(SlackClick click, String reason, Sleeper sleeper)
      throws InterruptedException {
    return post(click, reply("ephemeral", HtmlMarkup.INSTANCE.escape(reason)), sleeper);
  }

  private static JsonObject reply(String visibility, String text) {
    return new JsonObject()
        .with("response_type", visibility)
        .with("replace_original", false)
        .with("text", text);
  }

  /// Retries once, which keeps [#confirm] within the five uses of a response URL.
  private SendResult post(SlackClick click, JsonObject body, Sleeper sleeper)
      throws InterruptedException {
    SendResult first = attempt(click, body);
    if (!(first instanceof SendResult.Retryable later)) {
      return first;
    }
    sleeper.sleep(
        Duration.ofMillis(Math.clamp(later.pause().toMillis(), 500, MAX_PAUSE.toMillis())));
    return attempt(click, body);
  }

  private SendResult attempt(SlackClick click, JsonObject body) throws InterruptedException {
    try {
      URI url = Urls.of(click.responseUrl());
      if (!SLACK_ORIGINS.contains(origin(url)) && !origin(url).equals(origin(Urls.of(apiUrl)))) {
        return new SendResult.Refused(
            SendResult.FailureReason.OTHER,
            "response_url belongs to neither Slack nor the configured API");
      }
      HttpResponse response = sender.send(HttpSender.Request.json(url, body.bytes(), TIMEOUT));
      String details = new Redaction(List.of(click.responseUrl())).of(response.body());
      return response.isSuccess() && Json.object(response.body()).containsKey("error")
          ? new SendResult.Refused(SendResult.FailureReason.CLIENT_ERROR, details)
          : SendResults.judge(response, details, "");
    } catch (IOException e) {
      return SendResults.trouble(e);
    }
  }

  private static String origin(URI url) {
    return url.getScheme() + "://" + url.getRawAuthority();
  }
}
