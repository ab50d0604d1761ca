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
import java.util.function.Supplier;

/// Posts a Slack message. With a bot token, its ID is stored in the replicated notification log, so
/// any member can update it or reply in its thread. If Slack refuses, it falls back: to a new
/// message, to one without blocks, and to the summary.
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

    /// The result of a request, with the kind of its error.
    private record Response(Delivery delivery, SlackError error) {
        /// Whether it was refused for one of these reasons.
        boolean isRefused(SlackError... reasons) {
            return delivery instanceof Refused && List.of(reasons).contains(error);
        }

        String cause() {
            return delivery instanceof Refused refused ? refused.cause() : "";
        }
    }

    /// Identifies the group's first message.
    private record MessageId(String channel, String thread) {}

    @Override
    public Delivery send(Notification notification, Renderer render)
            throws WordingException, IOException, InterruptedException {
        String channel = render.exact(message.channel()).strip();
        List<Map<String, Object>> blocks = message.layout().render(notification, render);
        Response response = deliver(notification, render, channel, blocks);
        if (!blocks.isEmpty() && response.isRefused(SlackError.CONTENT, SlackError.UNKNOWN)) {
            render.report(Cause.INVALID_CONTENT, "blocks: " + response.cause());
            response = deliver(notification, render, channel, List.of());
        }
        if (response.isRefused(SlackError.CONTENT)) {
            render.report(Cause.INVALID_CONTENT, "only the summary was sent: " + response.cause());
            String summary = SlackMessage.escape(render.summary());
            response = postNew(new JsonObject().with("text", summary), channel);
        }
        return response.delivery();
    }

    private Response deliver(
            Notification notification,
            Renderer render,
            String channel,
            List<Map<String, Object>> blocks)
            throws IOException, InterruptedException {
        JsonObject body = message.body(notification, render, blocks, false);
        String thread = notification.receiverData().getOrDefault(THREAD, "");
        String where = notification.receiverData().getOrDefault(CHANNEL, "");
        if (thread.isEmpty() || where.isEmpty() || !(update || replies)) {
            return postNew(body, channel);
        }
        Response response =
                followUp(
                        body,
                        channel,
                        new MessageId(where, thread),
                        () -> message.body(notification, render, blocks, true));
        // The channel may have changed since the first message. Rejected blocks are dropped first,
        // which keeps the thread.
        boolean needsNewMessage =
                response.isRefused(
                                SlackError.EARLIER_MESSAGE, SlackError.CHANNEL, SlackError.UNKNOWN)
                        || (blocks.isEmpty() && response.isRefused(SlackError.CONTENT));
        return needsNewMessage ? postNew(body, channel) : response;
    }

    private Response followUp(
            JsonObject body, String channel, MessageId first, Supplier<JsonObject> updated)
            throws IOException, InterruptedException {
        var target = Urls.of(url);
        if (update) {
            Response response =
                    classify(
                            channel,
                            post(
                                    updating(target),
                                    updated.get(),
                                    first.channel(),
                                    Map.of("ts", first.thread())));
            if (!replies || !(response.delivery() instanceof Delivered)) {
                return response;
            }
        }
        Response response =
                classify(
                        channel,
                        post(target, body, first.channel(), Map.of("thread_ts", first.thread())));
        return response.delivery() instanceof Delivered delivered
                ? new Response(
                        new Delivered(receiverData(first), delivered.reply()), response.error())
                : response;
    }

    private Response postNew(JsonObject body, String channel)
            throws IOException, InterruptedException {
        return classify(channel, post(Urls.of(url), body, channel, Map.of()));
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

    /// An incoming webhook has the name of its error as the body.
    private static Response classify(String channel, Answer response) throws IOException {
        String name =
                isJson(response)
                        ? Json.text(Json.object(response.body()), "error")
                        : response.body().strip();
        return new Response(result(channel, response), SlackError.of(name));
    }

    private static Delivery result(String channel, Answer response) throws IOException {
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
        SlackError kind = SlackError.of(error);
        boolean limited = kind == SlackError.RATE_LIMITED;
        if (limited || kind == SlackError.TEMPORARY) {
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
                kind == SlackError.UNAUTHORIZED);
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
