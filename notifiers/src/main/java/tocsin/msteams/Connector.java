package tocsin.msteams;

import java.io.IOException;
import java.util.List;
import tocsin.integration.JsonObject;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;

/// Posts a message card to a connector.
record Connector(
    TeamsWebhook webhook,
    MessageField title,
    MessageField summary,
    MessageField text,
    CardButtons buttons)
    implements Previewable {
  private static final String RED = "8C1A1A";
  private static final String GREEN = "2DC72D";

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    String body = render.text(text);
    return Preview.of(render.title(title, body), body);
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws IOException, InterruptedException {
    Notification notification = request.notification();
    List<CardButtons.Button> links = buttons.of(notification);
    return webhook.post(
        render.text(text), links, body -> card(notification, body, links, render), render);
  }

  private byte[] card(
      Notification notification, String body, List<CardButtons.Button> links, Renderer render) {
    var card =
        new JsonObject()
            .with("@context", "http://schema.org/extensions")
            .with("type", "MessageCard")
            .with("title", TeamsWebhook.TITLE.cut(render.title(title, body)))
            .with("summary", TeamsWebhook.TITLE.cut(render.title(summary, body)))
            .with("text", body)
            .with("themeColor", notification.isFiring() ? RED : GREEN);
    return (links.isEmpty()
            ? card
            : card.with("potentialAction", links.stream().map(Connector::action).toList()))
        .bytes();
  }

  private static Object action(CardButtons.Button button) {
    return new JsonObject()
        .with("@type", "OpenUri")
        .with("name", button.title())
        .with(
            "targets",
            List.of(new JsonObject().with("os", "default").with("uri", button.url()).map()))
        .map();
  }
}
