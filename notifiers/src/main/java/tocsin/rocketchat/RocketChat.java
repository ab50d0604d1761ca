package tocsin.rocketchat;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.LinkRule;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;

/// Posts a message with one attachment to Rocket.Chat.
record RocketChat(HttpSender sender, URI api, Secret token, Secret tokenId, MessageTemplates texts)
    implements Previewable {
  private static final int TITLE_RUNES = 1024;
  private static final TextLimit TEXT = new TextLimit(100_000, Unit.JSON_BYTES);

  /// The server's default for the longest message.
  private static final TextLimit MESSAGE = new TextLimit(5_000, Unit.UTF16);

  private static final LinkRule LINK =
      LinkRule.of("(https?://|data:|/file-upload/).+", "an absolute HTTP URL");
  private static final LinkRule AVATAR =
      LinkRule.of("(https?://|data:|/(?!/)|[^:/]+/).+", "an HTTP URL or a path");

  /// The templates of the destination and the message.
  record MessageTemplates(
      String channel,
      String messageText,
      MessageField emoji,
      MessageField iconUrl,
      MessageField title,
      MessageField titleLink,
      MessageField text,
      String imageUrl,
      String thumbUrl,
      MessageField color,
      List<Field> fields,
      List<Action> actions) {
    /// Copies the lists.
    MessageTemplates {
      fields = List.copyOf(fields);
      actions = List.copyOf(actions);
    }
  }

  /// A field of the attachment.
  record Field(boolean isShort, String title, String value) {}

  /// A button.
  record Action(String text, String url, String message) {}

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    String body = render.text(texts.text());
    return Preview.of(
        render.title(texts.title(), body),
        (render.text(texts.messageText()) + "\n" + body).strip());
  }

  @Override
  public SendResult send(SendRequest request, Renderer plain)
      throws WordingException, IOException, InterruptedException {
    Renderer render = plain.escaping(Markup.CHAT, "__subject");
    String channel = render.exact(texts.channel()).strip();
    byte[] body =
        new JsonObject()
            .some("channel", channel)
            .some("text", render.fit(render.text(texts.messageText()), MESSAGE))
            .some("emoji", render.text(texts.emoji()))
            .some("avatar", AVATAR.apply("icon_url", render.text(texts.iconUrl()), render))
            .with("attachments", List.of(attachment(render)))
            .bytes();
    var headers =
        Map.of(
            "Content-Type", "application/json",
            "X-Auth-Token", token.reveal(),
            "X-User-Id", tokenId.reveal());
    URI url = Urls.below(api, "api/v1/chat.postMessage");
    String before = "channel \"" + channel + "\": ";
    return classify(before, sender.send(new Request("POST", url, body, headers, Duration.ZERO)));
  }

  private Map<String, @Nullable Object> attachment(Renderer render) {
    List<Object> fields = fields(render);
    String text = render.fit(render.text(texts.text()), TEXT);
    String title =
        fields.isEmpty() ? render.title(texts.title(), text) : render.text(texts.title());
    return new JsonObject()
        .some("title", Cut.toRunes(title, TITLE_RUNES))
        .some("title_link", LINK.apply("title_link", render.text(texts.titleLink()), render))
        .some("text", text)
        .some("image_url", LINK.apply("image_url", render.text(texts.imageUrl()), render))
        .some("thumb_url", LINK.apply("thumb_url", render.text(texts.thumbUrl()), render))
        .some("color", render.text(texts.color()))
        .some("fields", fields)
        .some("actions", actions(render))
        .map();
  }

  /// Rocket.Chat refuses the whole message for a field that lacks its title or its value.
  private List<Object> fields(Renderer render) {
    var fields = new ArrayList<Object>();
    for (Field field : texts.fields()) {
      String title = render.text(field.title());
      String value = render.text(field.value());
      if (value.isEmpty()) {
        continue;
      }
      if (title.isEmpty()) {
        render.report(Cause.EMPTY_FIELD, "a field was left out, because its title is empty");
        continue;
      }
      fields.add(
          new JsonObject()
              .with("short", field.isShort())
              .with("title", title)
              .with("value", value)
              .map());
    }
    return fields;
  }

  /// A button with neither a link nor a message would do nothing, and is left out.
  private List<Object> actions(Renderer render) {
    var actions = new ArrayList<Object>();
    for (Action action : texts.actions()) {
      String url = LINK.apply("actions.url", render.text(action.url()), render);
      String message = render.text(action.message());
      if (!url.isEmpty() || !message.isBlank()) {
        actions.add(
            new JsonObject()
                .with("type", "button")
                .some("text", render.text(action.text()))
                .some("url", url)
                .with("is_webview", false)
                .some("msg", message)
                .with("msg_in_chat_window", false)
                .map());
      }
    }
    return actions;
  }

  private static SendResult classify(String before, HttpResponse response) throws IOException {
    if (!response.isSuccess()) {
      return SendResults.judge(response, response.body(), before);
    }
    Map<String, Object> reply = Json.object(response.text());
    if (reply.isEmpty()) {
      return SendResults.unreadable(before + "could not unmarshal JSON response");
    }
    return Boolean.TRUE.equals(reply.get("success"))
        ? new Delivered(Map.of(), "success")
        : new Refused(
            FailureReason.CLIENT_ERROR,
            before + "error response from Rocketchat: " + Json.text(reply, "error"));
  }
}
