package tocsin.msteams;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.notify.SendResult;

/// Posts cards within the 28 KB limit of Teams, and interprets the responses.
record TeamsWebhook(HttpSender sender, Secret url) {
  static final TextLimit TITLE = new TextLimit(1_024, Unit.JSON_BYTES);

  /// A workflow responds with 202, and then drops a card that its conversion has made too large.
  /// That conversion is not documented, and has been reported to add 18 %.
  static final TextLimit TEXT = new TextLimit(20_000, Unit.JSON_BYTES);

  private static final TextLimit SHORT_TEXT = new TextLimit(6_000, Unit.JSON_BYTES);
  private static final int TOO_LARGE = 413;
  private static final int BAD_GATEWAY = 502;
  private static final Pattern EMBEDDED_STATUS =
      Pattern.compile("endpoint returned HTTP error ([45]\\d\\d)");

  /// Builds a card whose content has at most so many bytes.
  interface Card {
    byte[] within(TextLimit room) throws InterruptedException;
  }

  /// Teams measures a card after converting it, so it can still be too large. It is then sent once
  /// more with less content.
  SendResult post(Card card) throws IOException, InterruptedException {
    byte[] whole = card.within(TEXT);
    HttpResponse response = send(whole);
    if (response.status() == TOO_LARGE) {
      byte[] shorter = card.within(SHORT_TEXT);
      if (shorter.length < whole.length) {
        response = send(shorter);
      }
    }
    return SendResults.judge(response);
  }

  /// Posts the card that `card` builds around a text.
  SendResult post(
      String text, List<CardButtons.Button> buttons, Function<String, byte[]> card, Renderer render)
      throws IOException, InterruptedException {
    String urls = buttons.stream().map(CardButtons.Button::url).collect(Collectors.joining());
    return post(room -> card.apply(render.fit(text, room.equals(TEXT) ? room.minus(urls) : room)));
  }

  private HttpResponse send(byte[] card) throws IOException, InterruptedException {
    HttpResponse response = sender.send(Request.json(Urls.of(url), card, Duration.ZERO));
    return new HttpResponse(
        status(response),
        response.contentType(),
        response.whole(),
        response.retryAfter(),
        response.broken());
  }

  /// Connectors report failures, including throttling, in the body of a 200 response.
  private static int status(HttpResponse response) {
    Matcher embedded = EMBEDDED_STATUS.matcher(response.body());
    if (!response.isSuccess()) {
      return response.status();
    }
    if (embedded.find()) {
      return Integer.parseInt(embedded.group(1));
    }
    return response.body().startsWith("Webhook message delivery failed")
        ? BAD_GATEWAY
        : response.status();
  }
}
