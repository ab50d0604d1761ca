package tocsin.telegram;

import tocsin.http.Answer;
import tocsin.http.Answers;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Markup;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.TryLater;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.regex.Pattern;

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
        Duration timeout)
        implements Provider {
    private static final TextLimit MESSAGE = new TextLimit(4096, Unit.UTF16);

    /// Errors that sending the message as plain text avoids.
    private static final Pattern CONTENT_ERROR =
            Pattern.compile(
                    "can't parse|too.long|text is empty|must be non-empty|entit(y|ies)",
                    Pattern.CASE_INSENSITIVE);

    @Override
    public Delivery send(Notification notification, Renderer unescaped)
            throws IOException, InterruptedException {
        Renderer render = unescaped.escaping(Markup.CHAT, "telegram.default.message", "__subject");
        boolean html = parseMode.equals("HTML");
        String text = html ? render.requiredHtml(message) : render.required(message);
        // The limit applies to the visible text.
        String plain = html ? HtmlMarkup.toText(text) : text;
        Answer response =
                post(MESSAGE.allows(plain) ? text : render.fit(text, MESSAGE, markup()), parseMode);
        String error = Json.text(Json.object(response.body()), "description");
        if (response.status() == 400
                && !parseMode.isEmpty()
                && CONTENT_ERROR.matcher(error).find()) {
            render.report(Cause.INVALID_CONTENT, "message sent as plain text: " + error);
            response = post(render.fit(plain, MESSAGE), "");
        }
        return classify(response);
    }

    private Answer post(String text, String mode) throws IOException, InterruptedException {
        byte[] body =
                new JsonObject()
                        .with("chat_id", chat.reveal())
                        .with("text", text)
                        .some("parse_mode", mode)
                        .with("disable_web_page_preview", "true")
                        .some("disable_notification", quiet ? "true" : "")
                        .some("message_thread_id", thread == 0 ? "" : String.valueOf(thread))
                        .bytes();
        URI url = Urls.below(api, "bot" + token.reveal().strip() + "/sendMessage");
        return sender.send(Request.json(url, body, timeout));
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
    private static Delivery classify(Answer response) throws IOException {
        Map<String, Object> reply =
                Json.object(response.isSuccess() ? response.text() : response.body());
        String details = Json.text(reply, "description");
        if (response.status() == 429
                && Json.object(reply.get("parameters")).get("retry_after") instanceof Long pause) {
            var asked = Duration.ofSeconds(Math.clamp(pause, 0, 600));
            return new TryLater(
                    asked, Reason.RATE_LIMITED, "unexpected status code 429: " + details);
        }
        if (response.isSuccess() && !Boolean.TRUE.equals(reply.get("ok"))) {
            return new TryLater(
                    Duration.ZERO, Reason.OTHER, "unexpected response from Telegram: " + details);
        }
        if (Json.object(reply.get("parameters")).get("migrate_to_chat_id") instanceof Long chat) {
            details += "; the group has a new ID, so set chat_id to " + chat;
        }
        return Answers.judge(response, details.isEmpty() ? response.body() : details, "");
    }
}
