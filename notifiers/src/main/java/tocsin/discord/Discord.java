package tocsin.discord;

import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Cut;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// Posts one embed to a Discord webhook.
record Discord(
        HttpSender sender,
        Secret url,
        MessageField title,
        MessageField message,
        String content,
        String username,
        String avatarUrl)
        implements Provider {
    private static final int TITLE_RUNES = 256;
    private static final TextLimit MESSAGE = new TextLimit(4096, Unit.CHARACTERS);
    private static final TextLimit CONTENT = new TextLimit(2000, Unit.CHARACTERS);
    private static final int USERNAME_RUNES = 80;
    private static final int RED = 0x992D22;
    private static final int GREEN = 0x2ECC71;

    @Override
    public Delivery send(Notification notification, Renderer plain)
            throws IOException, InterruptedException {
        Renderer render = plain.escaping(Markup.CHAT, "discord.default.message", "__subject");
        String description = render.fit(render.text(message), MESSAGE);
        var embed =
                new JsonObject()
                        .with("title", Cut.toRunes(render.title(title, description), TITLE_RUNES))
                        .with("description", description)
                        .with("color", notification.isFiring() ? RED : GREEN);
        byte[] body =
                new JsonObject()
                        .with("content", render.fit(render.text(content), CONTENT, Markup.CHAT))
                        .with("embeds", List.of(embed.map()))
                        .some("username", Cut.toRunes(username, USERNAME_RUNES))
                        .some("avatar_url", avatarUrl)
                        .bytes();
        return sender.deliver(Request.json(confirming(Urls.of(url)), body, Duration.ZERO));
    }

    /// Without `wait=true`, Discord reports success before it has saved the message.
    private static URI confirming(URI webhook) throws IOException {
        String query = Objects.toString(webhook.getRawQuery(), "");
        if (Stream.of(query.split("&")).anyMatch(parameter -> parameter.startsWith("wait="))) {
            return webhook;
        }
        String address = webhook.toString().replaceFirst("[?#].*", "");
        return Urls.of(address + "?" + (query.isEmpty() ? "" : query + "&") + "wait=true");
    }
}
