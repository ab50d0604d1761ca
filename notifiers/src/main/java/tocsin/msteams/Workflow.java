package tocsin.msteams;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.layout.Layout;
import tocsin.layout.Message;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.layout.Room;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts an adaptive card to a workflow.
record Workflow(
    TeamsWebhook webhook,
    MessageField title,
    MessageField text,
    CardButtons buttons,
    Optional<Layout> layout)
    implements MessageProvider {
  /// The built-in layout with the user's fields.
  ///
  /// @param ownText empty unless the user has set `text`
  private record Content(String title, boolean isOwnTitle, String ownText, Message message) {}

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws IOException, InterruptedException {
    Notification notification = request.notification();
    if (layout.isPresent()) {
      return webhook.post(room -> card(content(layout.get(), request, room, render)));
    }
    List<CardButtons.Button> links = buttons.of(notification);
    return webhook.post(
        render.text(text), links, body -> card(notification, body, links, render), render);
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) throws InterruptedException {
    if (layout.isEmpty()) {
      String body = render.fit(render.text(text), TeamsWebhook.TEXT);
      return Preview.of(TeamsWebhook.TITLE.cut(render.title(title, body)), body);
    }
    Content content = content(layout.get(), request, TeamsWebhook.TEXT, render);
    return Preview.of(content.title(), content.ownText(), content.message());
  }

  private Content content(Layout drawn, SendRequest request, TextLimit room, Renderer render)
      throws InterruptedException {
    String own = drawn.isReplaced(Layout.Part.ALERTS) ? render.fit(render.text(text), room) : "";
    int bytes = room.minus(own).max();
    Message message =
        drawn.around(
            own, request, Room.ofChat(each -> Json.encode(CardElements.of(each)).length <= bytes));
    String heading = message.tone().mark(drawn.title(message, title, render, Markup.PLAIN));
    return new Content(
        TeamsWebhook.TITLE.cut(heading), drawn.isReplaced(Layout.Part.HEADING), own, message);
  }

  private static byte[] card(Content content) {
    var body = new ArrayList<Object>();
    body.add(CardElements.heading(content.title(), content.message().tone(), content.isOwnTitle()));
    if (!content.ownText().isBlank()) {
      body.add(CardElements.markdown(content.ownText()).map());
    }
    body.addAll(CardElements.of(content.message()));
    return card(content.title(), body, List.of());
  }

  private byte[] card(
      Notification notification, String body, List<CardButtons.Button> links, Renderer render) {
    String summary = TeamsWebhook.TITLE.cut(render.title(title, body));
    var heading =
        new JsonObject()
            .with("type", "TextBlock")
            .with("text", summary)
            .with("weight", "Bolder")
            .with("size", "Medium")
            .with("wrap", true)
            .with("style", "heading")
            .with("color", notification.isFiring() ? "Attention" : "Good");
    return card(
        summary,
        List.of(heading.map(), CardElements.markdown(body).map()),
        links.stream().map(link -> CardElements.action(link.title(), link.url())).toList());
  }

  private static byte[] card(String summary, List<Object> body, List<Object> actions) {
    var card =
        new JsonObject()
            .with("$schema", "http://adaptivecards.io/schemas/adaptive-card.json")
            .with("type", "AdaptiveCard")
            .with("version", "1.2")
            .with("body", body)
            .with("msteams", Map.of("width", "full"))
            .some("actions", actions);
    var attachment =
        new JsonObject()
            .with("contentType", "application/vnd.microsoft.card.adaptive")
            .with("contentUrl", null)
            .with("content", card.map());
    return new JsonObject()
        .with("type", "message")
        .with("summary", summary)
        .with("attachments", List.of(attachment.map()))
        .bytes();
  }
}
