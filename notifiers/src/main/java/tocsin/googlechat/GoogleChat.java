package tocsin.googlechat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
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
import tocsin.layout.TextFormat;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts a title and a card to a Google Chat space.
///
/// A reply notifies only those who follow its thread. So a new alert or an escalation step starts a
/// thread, and only repeats and resolutions are replies.
record GoogleChat(
    HttpSender sender, Secret url, MessageField title, MessageField message, Layout builtIn)
    implements MessageProvider {
  /// In the notification log: the key of the group's latest thread.
  private static final String THREAD = "threadKey";

  /// A message has at most 32,000 bytes, of which the title may take 2,000.
  private static final TextLimit CARD = new TextLimit(28_000, TextLimit.Unit.JSON_BYTES);

  private static final TextLimit TITLE = new TextLimit(2_000, TextLimit.Unit.JSON_BYTES);
  private static final TextLimit OWN_TEXT = new TextLimit(12_000, TextLimit.Unit.JSON_BYTES);
  private static final TextLimit TEXT = new TextLimit(4_096, TextLimit.Unit.UTF16);

  /// What starts a mention, a link or emphasis in a message's text, which has no escapes.
  private static final Pattern SPECIAL = Pattern.compile("[<*~`]|(?<![\\p{L}\\p{N}])_");

  /// @param ownHtml empty unless the user has set `message`
  private record Content(String ownHtml, Message message) {}

  @Override
  public Optional<Layout> layout() {
    return Optional.of(builtIn);
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) throws InterruptedException {
    Content content = content(request, render);
    return Preview.of(
        title(content.message(), render, Markup.PLAIN),
        HtmlMarkup.toText(content.ownHtml()),
        content.message());
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws IOException, InterruptedException {
    Notification notification = request.notification();
    Content content = content(request, render);
    String thread =
        request.context().hasNews()
            ? notification.idempotencyKey()
            : notification.receiverData().getOrDefault(THREAD, notification.idempotencyKey());
    List<Object> widgets = CardFormat.widgets(content.ownHtml(), content.message());
    var card = Map.of("card", Map.of("sections", List.of(Map.of("widgets", widgets))));
    String heading = title(content.message(), render, GoogleChat::disarm);
    HttpResponse response =
        post(
            new JsonObject()
                .with("text", heading)
                .some("cardsV2", widgets.isEmpty() ? List.of() : List.of(card)),
            thread);
    if (response.status() == 400) {
      String error = Json.text(Json.object(Json.object(response.body()).get("error")), "message");
      String text =
          disarm(HtmlMarkup.toText(content.ownHtml()) + TextFormat.PLAIN.body(content.message()));
      response = post(new JsonObject().with("text", TEXT.cut(heading + "\n" + text)), thread);
      if (response.isSuccess()) {
        render.report(Cause.INVALID_CONTENT, "message sent without its card: " + error);
      }
    }
    SendResult result = SendResults.judge(response);
    return result instanceof SendResult.Delivered delivered
        ? delivered.withReceiverData(Map.of(THREAD, thread))
        : result;
  }

  private Content content(SendRequest request, Renderer render) throws InterruptedException {
    String own = render.fit(render.html(message), OWN_TEXT, HtmlMarkup.INSTANCE).strip();
    Room room =
        Room.ofChat(each -> Json.encode(CardFormat.widgets(own, each)).length <= CARD.max());
    return new Content(own, builtIn.around(own, request, room));
  }

  private String title(Message drawn, Renderer render, Markup markup) {
    return TITLE.cut(drawn.tone().mark(builtIn.title(drawn, title, render, markup)));
  }

  private static String disarm(String text) {
    return SPECIAL.matcher(Markup.CHAT.escape(text)).replaceAll("\u200b$0\u200b");
  }

  /// Without the option, Google Chat ignores the thread's key.
  private HttpResponse post(JsonObject body, String thread)
      throws IOException, InterruptedException {
    URI webhook =
        Urls.withDefault(
            Urls.of(url), "messageReplyOption", "REPLY_MESSAGE_FALLBACK_TO_NEW_THREAD");
    return sender.send(
        Request.json(webhook, body.with("thread", Map.of(THREAD, thread)).bytes(), Duration.ZERO));
  }
}
