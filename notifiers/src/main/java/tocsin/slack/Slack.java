package tocsin.slack;

import tocsin.http.Answer;
import tocsin.http.Answers;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Delivered;
import tocsin.notify.Delivery.Reason;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Delivery.TryLater;
import tocsin.notify.Notification;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Posts a Slack message. With a bot token, its ID is stored in the replicated notification log, so
/// any member can update it or reply in its thread. If that is no longer possible, a new message is
/// posted.
///
/// @param update whether to update the first message
/// @param replies whether later notifications go to the first message's thread
record Slack(
        HttpSender sender,
        Secret url,
        SlackMessage message,
        boolean update,
        boolean replies,
        Duration timeout)
        implements Provider {
    /// Alertmanager's keys for a message in the notification log.
    private static final String THREAD = "threadTs";

    private static final String CHANNEL = "channelId";

    /// Errors after which a new message replaces the update or reply.
    private static final Set<String> NEEDS_NEW_MESSAGE =
            Set.of(
                    "message_not_found",
                    "cant_update_message",
                    "edit_window_closed",
                    "thread_not_found",
                    "channel_not_found",
                    "is_archived",
                    "msg_too_long");

    private static final Set<String> TEMPORARY =
            Set.of(
                    "ratelimited",
                    "rate_limited",
                    "fatal_error",
                    "internal_error",
                    "service_unavailable",
                    "request_timeout");

    private static final Set<String> UNAUTHORIZED =
            Set.of(
                    "invalid_auth",
                    "not_authed",
                    "account_inactive",
                    "token_revoked",
                    "token_expired",
                    "missing_scope");

    private static final Pattern REJECTED_BLOCKS =
            Pattern.compile("invalid_blocks(_format)?|invalid_attachments|msg_blocks_too_long");

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        String channel = render.exact(message.channel()).strip();
        List<Map<String, Object>> blocks = message.layout().render(notification, render);
        Delivery delivery = deliver(notification, render, channel, blocks);
        if (!blocks.isEmpty()
                && delivery instanceof Refused refused
                && REJECTED_BLOCKS.matcher(refused.cause()).find()) {
            render.report(Cause.INVALID_CONTENT, "blocks: " + refused.cause());
            return deliver(notification, render, channel, List.of());
        }
        return delivery;
    }

    private Delivery deliver(
            Notification notification,
            Renderer render,
            String channel,
            List<Map<String, Object>> blocks)
            throws IOException, InterruptedException {
        JsonObject body = message.body(notification, render, blocks, false);
        String thread = notification.receiverData().getOrDefault(THREAD, "");
        String where = notification.receiverData().getOrDefault(CHANNEL, "");
        if (thread.isEmpty() || where.isEmpty() || !(update || replies)) {
            return classify(channel, post(Urls.of(url), body, channel, Map.of()));
        }
        return followUp(
                body,
                channel,
                new MessageId(where, thread),
                () -> message.body(notification, render, blocks, true));
    }

    /// Identifies the group's first message.
    private record MessageId(String channel, String thread) {}

    private Delivery followUp(
            JsonObject body, String channel, MessageId first, Supplier<JsonObject> updated)
            throws IOException, InterruptedException {
        var target = Urls.of(url);
        Delivery delivery = new Delivered(receiverData(first), "");
        if (update) {
            Answer response =
                    post(
                            updating(target),
                            updated.get(),
                            first.channel(),
                            Map.of("ts", first.thread()));
            delivery = classify(channel, response);
            if (NEEDS_NEW_MESSAGE.contains(error(response))) {
                return classify(channel, post(target, body, channel, Map.of()));
            }
        }
        if (replies && delivery instanceof Delivered) {
            Answer response =
                    post(target, body, first.channel(), Map.of("thread_ts", first.thread()));
            if (NEEDS_NEW_MESSAGE.contains(error(response))) {
                return classify(channel, post(target, body, channel, Map.of()));
            }
            delivery =
                    switch (classify(channel, response)) {
                        case Delivered(Map<String, String> _, String reply) ->
                                new Delivered(receiverData(first), reply);
                        case TryLater later -> later;
                        case Refused refused -> refused;
                    };
        }
        return delivery;
    }

    private static Map<String, String> receiverData(MessageId first) {
        return Map.of(THREAD, first.thread(), CHANNEL, first.channel());
    }

    /// Derives the `chat.update` URL from the `chat.postMessage` URL.
    private static URI updating(URI post) {
        return URI.create(post.toString().replaceFirst("/chat\\.postMessage$", "/chat.update"));
    }

    private Answer post(URI to, JsonObject body, String channel, Map<String, String> place)
            throws IOException, InterruptedException {
        var whole = new JsonObject().some("channel", channel);
        place.forEach(whole::some);
        body.map().forEach(whole::with);
        return sender.send(Request.json(to, whole.bytes(), timeout));
    }

    private static boolean isJson(Answer response) {
        return response.contentType().toLowerCase(Locale.ROOT).startsWith("application/json");
    }

    private static String error(Answer response) throws IOException {
        return response.isSuccess() && isJson(response)
                ? Json.text(Json.object(response.text()), "error")
                : "";
    }

    private static Delivery classify(String channel, Answer response) throws IOException {
        Delivery byStatus =
                Answers.judge(response, response.body(), "channel \"" + channel + "\": ");
        if (!(byStatus instanceof Delivered)) {
            return byStatus;
        }
        if (isJson(response)) {
            return json(channel, response);
        }
        return response.text().strip().equals("ok")
                ? byStatus
                : refused(channel, "received an error response from Slack: " + response.body());
    }

    private static Delivery json(String channel, Answer response) throws IOException {
        Map<String, Object> reply = Json.object(response.text());
        // Rocket.Chat accepts Slack payloads, but responds with `success` instead of `ok`.
        Object result = reply.getOrDefault("ok", reply.getOrDefault("success", false));
        if (reply.isEmpty() || !(result instanceof Boolean ok)) {
            return new TryLater(
                    Duration.ZERO,
                    Reason.OTHER,
                    "channel \""
                            + channel
                            + "\": could not unmarshal JSON response: "
                            + response.body());
        }
        if (ok) {
            var data = new HashMap<String, String>();
            String ts = Json.text(reply, "ts");
            String id = Json.text(reply, "channel");
            if (!ts.isEmpty() && !id.isEmpty()) {
                data.put(THREAD, ts);
                data.put(CHANNEL, id);
            }
            return new Delivered(data, "ok");
        }
        String error = Json.text(reply, "error");
        if (TEMPORARY.contains(error)) {
            boolean limited = error.startsWith("rate");
            return new TryLater(
                    Answers.pause(response),
                    limited ? Reason.RATE_LIMITED : Reason.SERVER_ERROR,
                    "channel \"" + channel + "\": error response from Slack: " + error);
        }
        // For invalid blocks, `errors` has the path of each offending field.
        String details = reply.get("errors") instanceof List<?> errors ? " " + errors : "";
        return refused(
                channel,
                "error response from Slack: " + error + details,
                UNAUTHORIZED.contains(error));
    }

    private static Delivery refused(String channel, String cause) {
        return refused(channel, cause, false);
    }

    private static Delivery refused(String channel, String cause, boolean unauthorized) {
        return new Refused(
                unauthorized ? Reason.AUTH_ERROR : Reason.CLIENT_ERROR,
                "channel \"" + channel + "\": " + cause);
    }
}
