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
record Workflow(TeamsWebhook webhook, MessageField title, MessageField text) implements Provider {
    @Override
    public Delivery send(Notification notification, Renderer render)
            throws IOException, InterruptedException {
        return webhook.post(render.text(text), body -> card(notification, body, render), render);
    }

    private byte[] card(Notification notification, String body, Renderer render) {
        var heading =
                new JsonObject()
                        .with("type", "TextBlock")
                        .with("text", TeamsWebhook.TITLE.cut(render.title(title, body)))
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
        var attachment =
                new JsonObject()
                        .with("contentType", "application/vnd.microsoft.card.adaptive")
                        .with("contentUrl", null)
                        .with("content", card.map());
        return new JsonObject()
                .with("type", "message")
                .with("attachments", List.of(attachment.map()))
                .bytes();
    }
}
