package tocsin.slack;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.Secret;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.JsonObject;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Layout;
import tocsin.layout.MessageProvider;
import tocsin.layout.Preview;
import tocsin.notify.Notification;
import tocsin.notify.SendContext;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;
import tocsin.notify.SendResult.FailureReason;
import tocsin.notify.SendResult.Refused;
import tocsin.notify.SendResult.Retryable;
import tocsin.slack.SlackMessage.Content;

/// Posts a Slack message. With a bot token, its ID is stored in the replicated notification log, so
/// any member can update it or reply in its thread. If Slack refuses, it falls back: to a new
/// message, to one without blocks, and to the summary.
///
/// @param update whether to update the first message
/// @param replies whether later notifications go to the first message's thread
/// @param copiesFirst whether a new message is also its own first reply, which no update replaces
record Slack(
    HttpSender sender,
    Secret url,
    SlackMessage message,
    boolean update,
    boolean replies,
    boolean copiesFirst,
    Duration timeout)
    implements MessageProvider {
  /// Alertmanager's keys for a message in the notification log.
  private static final String THREAD = "threadTs";

  private static final String CHANNEL = "channelId";

  /// The rendered `channel` for which the message was posted. Messages of Alertmanager and of 0.5.0
  /// lack it.
  private static final String CHANNEL_NAME = "channelName";

  /// The result of a request, with the kind of its error.
  private record Response(SendResult delivery, SlackError error) {
    Response keeping(Map<String, String> first) {
      return delivery instanceof Delivered delivered
          ? new Response(new Delivered(first, delivered.reply()), error)
          : this;
    }

    /// Whether it was refused for one of these reasons.
    boolean isRefused(SlackError... reasons) {
      return delivery instanceof Refused && List.of(reasons).contains(error);
    }

    boolean isRateLimited() {
      return delivery instanceof Retryable later && later.reason() == FailureReason.RATE_LIMITED;
    }

    String cause() {
      return delivery instanceof Refused refused ? refused.cause() : "";
    }
  }

  @Override
  public String targetTemplate() {
    return message.channel();
  }

  @Override
  public boolean editsMessages() {
    return update;
  }

  @Override
  public Optional<Layout> layout() {
    return message.builtIn().map(SlackLayout::layout);
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) throws InterruptedException {
    return SlackPreview.of(
        Json.object(
            message
                .body(request.notification(), render, message.content(request, render), false)
                .map()));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    String channel = render.exact(message.channel()).strip();
    Content content = message.content(request, render);
    Response response = deliver(request, render, channel, content);
    if (!content.blocks().isEmpty() && response.isRefused(SlackError.CONTENT, SlackError.UNKNOWN)) {
      render.report(Cause.INVALID_CONTENT, "blocks: " + response.cause());
      response = deliver(request, render, channel, content.withoutBlocks());
    }
    if (response.isRefused(SlackError.CONTENT)) {
      render.report(Cause.INVALID_CONTENT, "only the summary was sent: " + response.cause());
      String summary = SlackMessage.escape(render.summary());
      response = postNew(new JsonObject().with("text", summary), channel);
    }
    return response.delivery();
  }

  private Response deliver(SendRequest request, Renderer render, String channel, Content content)
      throws IOException, InterruptedException {
    Notification notification = request.notification();
    JsonObject body = message.body(notification, render, content, false);
    Map<String, String> first = notification.receiverData();
    if (!continues(first, channel, request.context())) {
      return startThread(body, channel, render);
    }
    Response response =
        followUp(
            body,
            channel,
            first,
            request.context(),
            () -> message.body(notification, render, content, true));
    // The channel may have changed since the first message. Rejected blocks are dropped first,
    // which keeps the thread.
    boolean needsNewMessage =
        response.isRefused(SlackError.EARLIER_MESSAGE, SlackError.CHANNEL, SlackError.UNKNOWN)
            || (content.blocks().isEmpty() && response.isRefused(SlackError.CONTENT));
    return needsNewMessage ? startThread(body, channel, render) : response;
  }

  /// Whether to follow up on the group's first message. A new alert or a step goes to the channel
  /// that is configured for it, and anything else to where that message is.
  private boolean continues(Map<String, String> first, String channel, SendContext context) {
    if (first.getOrDefault(THREAD, "").isEmpty()
        || first.getOrDefault(CHANNEL, "").isEmpty()
        || !(update || replies)) {
      return false;
    }
    return !context.hasNews()
        || channel.equals(first.getOrDefault(CHANNEL_NAME, message.channel().strip()));
  }

  /// An edit notifies nobody, so a step is also a reply that shows in the channel. So is a new
  /// alert whose edit would have to wait.
  private Response followUp(
      JsonObject body,
      String channel,
      Map<String, String> first,
      SendContext context,
      Supplier<JsonObject> updated)
      throws IOException, InterruptedException {

    URI target = Urls.of(url);
    String where = first.getOrDefault(CHANNEL, "");
    String thread = first.getOrDefault(THREAD, "");
    boolean broadcasts = context.isStep();
    if (update) {
      Response edit =
          classify(channel, post(updating(target), updated.get(), where, Map.of("ts", thread)));
      if (edit.isRateLimited() && context.hasNews()) {
        broadcasts = true;
      } else if (!(replies || broadcasts) || !(edit.delivery() instanceof Delivered)) {
        return edit.keeping(first);
      }
    }
    return classify(
            channel,
            post(target, body, where, Map.of("thread_ts", thread, "reply_broadcast", broadcasts)))
        .keeping(first);
  }

  /// The channel has the message even if its copy fails, and a retry would post it twice.
  private Response startThread(JsonObject body, String channel, Renderer render)
      throws IOException, InterruptedException {
    Response response = postNew(body, channel);
    if (copiesFirst
        && response.delivery() instanceof Delivered first
        && !copy(body, first.receiverData())) {
      render.report(Cause.INVALID_CONTENT, "the first message could not be copied to its thread");
    }
    return response;
  }

  /// Whether Slack has accepted the reply.
  private boolean copy(JsonObject body, Map<String, String> first) throws InterruptedException {
    String where = first.getOrDefault(CHANNEL, "");
    Map<String, String> thread = Map.of("thread_ts", first.getOrDefault(THREAD, ""));
    try {
      return !where.isEmpty()
          && result(where, post(Urls.of(url), body, where, thread)) instanceof Delivered;
    } catch (IOException _) {
      return false;
    }
  }

  private Response postNew(JsonObject body, String channel)
      throws IOException, InterruptedException {
    return classify(channel, post(Urls.of(url), body, channel, Map.of()));
  }

  /// Derives the `chat.update` URL from the `chat.postMessage` URL.
  private static URI updating(URI post) {
    return URI.create(post.toString().replaceFirst("/chat\\.postMessage$", "/chat.update"));
  }

  private HttpResponse post(URI to, JsonObject body, String channel, Map<String, ?> place)
      throws IOException, InterruptedException {
    var whole = new JsonObject().some("channel", channel);
    new TreeMap<>(place).forEach(whole::some);
    body.map().forEach(whole::with);
    return sender.send(Request.json(to, whole.bytes(), timeout));
  }

  private static boolean isJson(HttpResponse response) {
    return response.contentType().toLowerCase(Locale.ROOT).startsWith("application/json");
  }

  /// An incoming webhook has the name of its error as the body.
  private static Response classify(String channel, HttpResponse response) throws IOException {
    String name =
        isJson(response)
            ? Json.text(Json.object(response.body()), "error")
            : response.body().strip();
    return new Response(result(channel, response), SlackError.of(name));
  }

  private static SendResult result(String channel, HttpResponse response) throws IOException {
    SendResult byStatus =
        SendResults.judge(response, response.body(), "channel \"" + channel + "\": ");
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

  private static SendResult json(String channel, HttpResponse response) throws IOException {
    Map<String, Object> reply = Json.object(response.text());
    // Rocket.Chat accepts Slack payloads, but responds with `success` instead of `ok`.
    Object result = reply.getOrDefault("ok", reply.getOrDefault("success", false));
    if (reply.isEmpty() || !(result instanceof Boolean ok)) {
      return SendResults.unreadable(
          "channel \"" + channel + "\": could not unmarshal JSON response: " + response.body());
    }
    if (ok) {
      var data = new HashMap<String, String>();
      String ts = Json.text(reply, "ts");
      String id = Json.text(reply, "channel");
      if (!ts.isEmpty() && !id.isEmpty()) {
        data.put(THREAD, ts);
        data.put(CHANNEL, id);
        data.put(CHANNEL_NAME, channel);
      }
      return new Delivered(data, "ok");
    }
    String error = Json.text(reply, "error");
    SlackError kind = SlackError.of(error);
    boolean limited = kind == SlackError.RATE_LIMITED;
    if (limited || kind == SlackError.TEMPORARY) {
      return new Retryable(
          SendResults.pause(response),
          limited ? FailureReason.RATE_LIMITED : FailureReason.SERVER_ERROR,
          "channel \"" + channel + "\": error response from Slack: " + error);
    }
    // For invalid blocks, `errors` has the path of each offending field.
    String details = reply.get("errors") instanceof List<?> errors ? " " + errors : "";
    return refused(
        channel, "error response from Slack: " + error + details, kind == SlackError.UNAUTHORIZED);
  }

  private static SendResult refused(String channel, String cause) {
    return refused(channel, cause, false);
  }

  private static SendResult refused(String channel, String cause, boolean unauthorized) {
    return new Refused(
        unauthorized ? FailureReason.AUTH_ERROR : FailureReason.CLIENT_ERROR,
        "channel \"" + channel + "\": " + cause);
  }
}
