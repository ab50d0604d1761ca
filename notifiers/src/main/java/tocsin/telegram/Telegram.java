package tocsin.telegram;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.Urls;
import tocsin.layout.Layout;
import tocsin.layout.Message;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.layout.Room;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Retryable;

/// Sends a message as a Telegram bot. As in Alertmanager, all parameters are strings.
///
/// @param thread the forum topic; 0 for none
record Telegram(
    HttpSender sender,
    URI api,
    Secret token,
    Secret chat,
    long thread,
    MessageField message,
    String parseMode,
    boolean quiet,
    Duration timeout,
    Optional<Layout> layout)
    implements MessageProvider {
  private static final TextLimit MESSAGE = TelegramFormat.MESSAGE;
  private static final Room HTML_ROOM = Room.ofChat(TelegramFormat::fitsAsHtml);
  private static final Room PLAIN_ROOM = Room.ofChat(TelegramFormat::fitsAsPlain);

  private static final String NEW_ID = "the group has a new ID, so set chat_id to ";

  /// Errors that sending the message as plain text avoids.
  private static final Pattern CONTENT_ERROR =
      Pattern.compile(
          "can't parse|too.long|text is empty|must be non-empty|entit(y|ies)",
          Pattern.CASE_INSENSITIVE);

  @Override
  public SendResult send(SendRequest request, Renderer unescaped)
      throws IOException, InterruptedException {
    Renderer render = escaping(unescaped);
    Optional<Layout> drawn = drawnLayout();
    if (drawn.isPresent()) {
      return sendLayout(drawn.get(), request, render);
    }
    String text = text(render);
    HttpResponse response = post(fit(text, render), parseMode, render);
    if (!parseMode.isEmpty() && refusesMarkup(response, render)) {
      response = post(render.fit(visible(text), MESSAGE), "", render);
    }
    return classify(response);
  }

  /// The layout is HTML, whichever markup `parse_mode` names, unless that asks for plain text.
  private SendResult sendLayout(Layout drawn, SendRequest request, Renderer render)
      throws IOException, InterruptedException {
    if (!parseMode.isEmpty()) {
      HttpResponse response =
          post(TelegramFormat.html(drawn.compose(request, HTML_ROOM)), "HTML", render);
      if (!refusesMarkup(response, render)) {
        return classify(response);
      }
    }
    return classify(post(TelegramFormat.plain(drawn.compose(request, PLAIN_ROOM)), "", render));
  }

  @Override
  public Preview preview(SendRequest request, Renderer unescaped) throws InterruptedException {
    Optional<Layout> drawn = drawnLayout();
    if (drawn.isPresent()) {
      Message shown = drawn.get().compose(request, parseMode.isEmpty() ? PLAIN_ROOM : HTML_ROOM);
      return Preview.of(shown.heading(), "", shown);
    }
    Renderer render = escaping(unescaped);
    String text = visible(fit(text(render), render)).strip();
    return Preview.of(text.lines().findFirst().orElse(""), text);
  }

  private Optional<Layout> drawnLayout() {
    return layout.filter(found -> !found.isReplaced(Layout.Part.BODY));
  }

  private static Renderer escaping(Renderer render) {
    return render.escaping(Markup.CHAT, "telegram.default.message", "__subject");
  }

  private String text(Renderer render) {
    return parseMode.equals("HTML") ? render.requiredHtml(message) : render.required(message);
  }

  private String visible(String text) {
    return parseMode.equals("HTML") ? HtmlMarkup.toText(text) : text;
  }

  /// The limit applies to the visible text.
  private String fit(String text, Renderer render) {
    return MESSAGE.allows(visible(text)) ? text : render.fit(text, MESSAGE, markup());
  }

  /// Whether the message should be sent again as plain text, which this reports.
  private static boolean refusesMarkup(HttpResponse response, Renderer render) {
    String error = Json.text(Json.object(response.body()), "description");
    boolean isRefused = response.status() == 400 && CONTENT_ERROR.matcher(error).find();
    if (isRefused) {
      render.report(Cause.INVALID_CONTENT, "message sent as plain text: " + error);
    }
    return isRefused;
  }

  /// A group that becomes a supergroup gets a new ID, which Telegram names in its refusal. That ID
  /// is followed once. The topic may have been set for the supergroup or may be stale, so it is
  /// left out only if Telegram does not find it there.
  private HttpResponse post(String text, String mode, Renderer render)
      throws IOException, InterruptedException {
    JsonObject body =
        new JsonObject()
            .with("chat_id", chat.reveal())
            .with("text", text)
            .some("parse_mode", mode)
            .with("disable_web_page_preview", "true")
            .some("disable_notification", quiet ? "true" : "")
            .some("message_thread_id", thread == 0 ? "" : String.valueOf(thread));
    HttpResponse response = post(body);
    if (!(parameter(response, "migrate_to_chat_id") instanceof Long supergroup)) {
      return response;
    }
    render.report(Cause.REJECTED_RECIPIENT, NEW_ID + supergroup);
    response = post(body.with("chat_id", supergroup.toString()));
    if (thread != 0 && response.status() == 400 && response.body().contains("thread not found")) {
      render.report(Cause.REJECTED_RECIPIENT, "message_thread_id is no topic of the new group");
      body.map().remove("message_thread_id");
      return post(body);
    }
    return response;
  }

  private HttpResponse post(JsonObject body) throws IOException, InterruptedException {
    URI url = Urls.below(api, "bot" + token.reveal().strip() + "/sendMessage");
    return sender.send(Request.json(url, body.bytes(), timeout));
  }

  private static @Nullable Object parameter(HttpResponse response, String name) {
    return Json.object(Json.object(response.body()).get("parameters")).get(name);
  }

  private Markup markup() {
    return switch (parseMode) {
      case "HTML" -> HtmlMarkup.INSTANCE;
      case "MarkdownV2" -> text -> text.replaceAll("[_*\\[\\]()~`>#+=|{}.!\\\\-]", "\\\\$0");
      case "Markdown" -> text -> text.replaceAll("[_*`\\[]", "\\\\$0");
      default -> Markup.PLAIN;
    };
  }

  /// The body holds the result and the retry delay. A 200 without `ok` comes from a proxy.
  private static SendResult classify(HttpResponse response) throws IOException {
    Map<String, Object> reply =
        Json.object(response.isSuccess() ? response.text() : response.body());
    String details = Json.text(reply, "description");
    if (response.status() == 429
        && Json.object(reply.get("parameters")).get("retry_after") instanceof Long pause) {
      var asked = Duration.ofSeconds(Math.clamp(pause, 0, 600));
      return new Retryable(
          asked, FailureReason.RATE_LIMITED, "unexpected status code 429: " + details);
    }
    if (response.isSuccess() && !Boolean.TRUE.equals(reply.get("ok"))) {
      return SendResults.unreadable("unexpected response from Telegram: " + details);
    }
    if (Json.object(reply.get("parameters")).get("migrate_to_chat_id") instanceof Long chat) {
      details += "; " + NEW_ID + chat;
    }
    return SendResults.judge(response, details.isEmpty() ? response.body() : details, "");
  }
}
