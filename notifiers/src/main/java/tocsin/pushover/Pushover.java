package tocsin.pushover;

import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// Sends a Pushover message. As in Alertmanager, all parameters are in the query.
record Pushover(HttpSender sender, URI api, Secret userKey, Secret token, MessageTemplates texts)
        implements Provider {
    private static final int TITLE_RUNES = 250;
    private static final TextLimit MESSAGE = new TextLimit(1024, Unit.CHARACTERS);
    private static final int URL_RUNES = 512;
    private static final int URL_TITLE_RUNES = 100;
    private static final long MIN_RETRY_SECONDS = 30;
    private static final long MAX_EXPIRE_SECONDS = 10_800;

    /// The templates and options of a message.
    ///
    /// @param retry the interval at which an emergency message repeats until acknowledged
    /// @param expire how long it repeats
    /// @param ttl when devices delete the message; zero for never
    record MessageTemplates(
            MessageField title,
            MessageField message,
            MessageField url,
            String urlTitle,
            String device,
            String sound,
            MessageField priority,
            Duration retry,
            Duration expire,
            Duration ttl,
            Form form) {}

    /// The message format.
    enum Form {
        /// Plain text.
        PLAIN,
        /// Pushover's subset of HTML.
        HTML,
        /// A fixed-width font.
        MONOSPACE
    }

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        Map<String, String> query = new TreeMap<>();
        query.put("token", render.exact(token.reveal()).strip());
        query.put("user", render.exact(userKey.reveal()).strip());
        query.put("title", Cut.toRunes(render.text(texts.title()), TITLE_RUNES));
        query.put("message", message(render));
        query.put("url", Cut.toRunes(render.text(texts.url()), URL_RUNES));
        query.put("url_title", Cut.toRunes(render.text(texts.urlTitle()), URL_TITLE_RUNES));
        query.put("priority", priority(render));
        query.put("retry", String.valueOf(Math.max(MIN_RETRY_SECONDS, texts.retry().toSeconds())));
        query.put(
                "expire", String.valueOf(Math.min(MAX_EXPIRE_SECONDS, texts.expire().toSeconds())));
        query.put("device", render.exact(texts.device()).strip());
        query.put("sound", render.text(texts.sound()));
        switch (texts.form()) {
            case PLAIN -> {}
            case HTML -> query.put("html", "1");
            case MONOSPACE -> query.put("monospace", "1");
        }
        if (texts.ttl().isPositive()) {
            query.put("ttl", String.valueOf(texts.ttl().toSeconds()));
        }
        return sender.deliver(
                new Request(
                        "POST",
                        Urls.of(api + "?" + Urls.form(query)),
                        new byte[0],
                        Map.of("Content-Type", "text/plain"),
                        Duration.ZERO));
    }

    private String message(Renderer render) {
        return texts.form() == Form.HTML
                ? render.fit(
                        render.requiredHtml(texts.message()).strip(), MESSAGE, HtmlMarkup.INSTANCE)
                : render.fit(render.required(texts.message()).strip(), MESSAGE);
    }

    private String priority(Renderer render) {
        String priority = render.text(texts.priority()).strip();
        if (priority.matches("(-?[012])?")) {
            return priority;
        }
        render.report(Cause.INVALID_CONTENT, "priority must be -2 to 2, found " + priority);
        return render.fallback(texts.priority());
    }
}
