package tocsin.msteams;

import tocsin.integration.JsonObject;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;

import java.io.IOException;
import java.util.List;
import java.util.Map;

/// Posts an adaptive card to a workflow.
record Workflow(TeamsWebhook webhook, MessageField title, MessageField text, CardButtons buttons)
        implements Provider {
    @Override
    public Delivery send(Notification notification, Renderer render)
            throws IOException, InterruptedException {
        List<CardButtons.Button> links = buttons.of(notification);
        return webhook.post(
                render.text(text), links, body -> card(notification, body, links, render), render);
    }

    private byte[] card(
            Notification notification,
            String body,
            List<CardButtons.Button> links,
            Renderer render) {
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
        var paragraph =
                new JsonObject().with("type", "TextBlock").with("text", body).with("wrap", true);
        var card =
                new JsonObject()
                        .with("$schema", "http://adaptivecards.io/schemas/adaptive-card.json")
                        .with("type", "AdaptiveCard")
                        .with("version", "1.2")
                        .with("body", List.of(heading.map(), paragraph.map()))
                        .with("msteams", Map.of("width", "full"));
        if (!links.isEmpty()) {
            card = card.with("actions", links.stream().map(Workflow::action).toList());
        }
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

    private static Object action(CardButtons.Button button) {
        return new JsonObject()
                .with("type", "Action.OpenUrl")
                .with("title", button.title())
                .with("url", button.url())
                .map();
    }
}
