package tocsin.msteams;

import tocsin.integration.JsonObject;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;

import java.io.IOException;

/// Posts a message card to a connector.
record Connector(TeamsWebhook webhook, MessageField title, MessageField summary, MessageField text)
        implements Provider {
    private static final String RED = "8C1A1A";
    private static final String GREEN = "2DC72D";

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws IOException, InterruptedException {
        return webhook.post(render.text(text), body -> card(notification, body, render), render);
    }

    private byte[] card(Notification notification, String body, Renderer render) {
        return new JsonObject()
                .with("@context", "http://schema.org/extensions")
                .with("type", "MessageCard")
                .with("title", TeamsWebhook.TITLE.cut(render.title(title, body)))
                .with("summary", TeamsWebhook.TITLE.cut(render.title(summary, body)))
                .with("text", body)
                .with("themeColor", notification.isFiring() ? RED : GREEN)
                .bytes();
    }
}
