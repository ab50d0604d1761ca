package tocsin.pushover;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tocsin.alert.Announcements;
import tocsin.alert.DirectAlerts;
import tocsin.http.HttpResponse;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.RequestFailure;
import tocsin.http.Secret;
import tocsin.integration.Cut;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.HtmlMarkup;
import tocsin.integration.Json;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Sha256;
import tocsin.integration.TextLimit;
import tocsin.integration.TextLimit.Unit;
import tocsin.integration.Urls;
import tocsin.integration.WordingException;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Ticket;

/// Sends a Pushover message. As in Alertmanager, all parameters are in the query.
///
/// A message of priority 2 rings until it is stopped, and has a receipt.
///
/// @param api the URL for messages, beside which are the receipts
/// @param acknowledge the setting of that name, if it is given
record Pushover(
    HttpSender sender,
    URI api,
    Secret userKey,
    Secret token,
    MessageTemplates texts,
    Optional<Boolean> acknowledge,
    RequestSlots slots,
    RecentRefusals refusals)
    implements Previewable, FollowUp.Alarm {
  private static final Duration RECEIPT_TIMEOUT = Duration.ofSeconds(10);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(5);
  private static final String BUSY = "earlier requests to Pushover have not finished";

  /// An error that has one of these fields concerns all messages to its recipient.
  private static final Set<String> RECIPIENT = Set.of("token", "user", "device");

  private static final int TOO_MANY_REQUESTS = 429;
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
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(render.text(texts.title()), render.required(texts.message()));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws WordingException, IOException, InterruptedException {
    Map<String, String> query = new TreeMap<>();
    query.put("token", render.exact(token.reveal()).strip());
    query.put("user", render.exact(userKey.reveal()).strip());
    query.put("title", Cut.toRunes(render.text(texts.title()), TITLE_RUNES));
    query.put("message", message(render));
    query.put("url", Cut.toRunes(render.text(texts.url()), URL_RUNES));
    query.put("url_title", Cut.toRunes(render.text(texts.urlTitle()), URL_TITLE_RUNES));
    query.put("priority", priority(request, render));
    query.put("retry", String.valueOf(Math.max(MIN_RETRY_SECONDS, texts.retry().toSeconds())));
    query.put("expire", String.valueOf(Math.min(MAX_EXPIRE_SECONDS, texts.expire().toSeconds())));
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
    SendResult result;
    try {
      result =
          slots
              .run(() -> post(query, request.notification().now()))
              .orElse(
                  new SendResult.Retryable(Duration.ZERO, SendResult.FailureReason.OTHER, BUSY));
    } catch (IOException e) {
      result = SendResults.trouble(e);
    }
    return result instanceof SendResult.Retryable later && later.pause().compareTo(RETRY_PAUSE) < 0
        ? new SendResult.Retryable(RETRY_PAUSE, later.reason(), later.cause(), later.inDoubt())
        : result;
  }

  private SendResult post(Map<String, String> query, Instant now)
      throws IOException, InterruptedException {
    String recipient =
        Sha256.hex(query.get("token") + " " + query.get("user") + " " + query.get("device"));
    Optional<SendResult> known = refusals.of(recipient, now);
    if (known.isPresent()) {
      return known.get();
    }
    HttpResponse response =
        sender.send(
            new Request(
                "POST",
                Urls.of(api + "?" + Urls.form(query)),
                new byte[0],
                Map.of("Content-Type", "text/plain"),
                Duration.ZERO));
    Map<String, Object> body = Json.object(response.body());
    SendResult result = judge(response, body);
    if (response.isSuccess()) {
      refusals.accepted(recipient);
    } else if (result instanceof SendResult.Refused refused
        && (response.status() == TOO_MANY_REQUESTS
            || !Collections.disjoint(RECIPIENT, body.keySet()))) {
      refusals.refused(recipient, now, refused);
    }
    return result;
  }

  /// A templated token cannot be rendered again later, so its receipt is of no use.
  private SendResult judge(HttpResponse response, Map<String, Object> body) throws IOException {
    if (response.isSuccess() && Json.text(body, "info").contains("no active devices")) {
      return new SendResult.Refused(
          SendResult.FailureReason.OTHER,
          "not delivered: the user has no active devices; log in to Pushover's app, and"
              + " check its licence");
    }
    if (response.status() == TOO_MANY_REQUESTS && body.containsKey("errors")) {
      return new SendResult.Refused(
          SendResult.FailureReason.RATE_LIMITED,
          "status 429: the messages of this month are used up");
    }
    String receipt = Json.text(body, "receipt");
    if (!response.isSuccess() || !receipt.matches("\\w{1,64}") || token.reveal().contains("{{")) {
      return SendResults.judge(response);
    }

    return new SendResult.Delivered(Map.of(), "status " + response.status())
        .withTicket(new Ticket(receipt, ""));
  }

  @Override
  public boolean acknowledges(boolean isPersonal) {
    return acknowledge.orElse(isPersonal);
  }

  /// Leaves a minute to learn of a late acknowledgement.
  @Override
  public Duration lifetime() {
    return Duration.ofSeconds(Math.min(MAX_EXPIRE_SECONDS, texts.expire().toSeconds()))
        .plusMinutes(1);
  }

  @Override
  public Result poll(String id) throws InterruptedException {
    return followUp(() -> readReceipt(id));
  }

  private Result readReceipt(String id) throws IOException, InterruptedException {
    HttpResponse response =
        sender.send(
            new Request(
                "GET",
                receiptUrl(id + ".json?" + tokenField()),
                new byte[0],
                Map.of(),
                RECEIPT_TIMEOUT));
    if (!response.isSuccess()) {
      return failure(response);
    }
    Map<String, Object> receipt = Json.object(response.text());
    if (isSet(receipt, "acknowledged")) {
      return new Ended(Receipt.State.ACKNOWLEDGED, "From Pushover");
    }
    return isSet(receipt, "expired")
        ? new Ended(Receipt.State.NOT_ANSWERED, "the alarm expired unanswered")
        : new Pending();
  }

  @Override
  public Result cancel(String id) throws InterruptedException {
    return followUp(() -> cancelReceipt(id));
  }

  private Result cancelReceipt(String id) throws IOException, InterruptedException {
    HttpResponse response =
        sender.send(
            new Request(
                "POST",
                receiptUrl(id + "/cancel.json"),
                tokenField().getBytes(UTF_8),
                Map.of("Content-Type", "application/x-www-form-urlencoded"),
                RECEIPT_TIMEOUT));
    return response.isSuccess()
        ? new Ended(Receipt.State.CANCELLED, "the alarm was cancelled")
        : failure(response);
  }

  private Result followUp(RequestSlots.Action<Result> request) throws InterruptedException {
    try {
      return slots.run(request).orElse(new Failed(BUSY));
    } catch (IOException e) {
      return new FollowUp.Failed(RequestFailure.of(e).message());
    }
  }

  private URI receiptUrl(String path) throws IOException {
    return Urls.of(api.resolve("receipts/") + path);
  }

  private String tokenField() throws IOException {
    return "token=" + Urls.encoded(token.reveal().strip());
  }

  private static boolean isSet(Map<String, Object> receipt, String flag) {
    return String.valueOf(receipt.get(flag)).equals("1");
  }

  /// Pushover blocks a client that repeats requests which it has refused.
  private static Result failure(HttpResponse response) {
    String status = "status code " + response.status();
    return SendResults.judge(response) instanceof SendResult.Refused
        ? new Ended(Receipt.State.UNKNOWN, "Pushover refused the alarm's receipt with " + status)
        : new Failed("unexpected " + status);
  }

  private String message(Renderer render) {
    return texts.form() == Form.HTML
        ? render.fit(render.requiredHtml(texts.message()).strip(), MESSAGE, HtmlMarkup.INSTANCE)
        : render.fit(render.required(texts.message()).strip(), MESSAGE);
  }

  private static boolean wakes(SendRequest request) {
    Notification notification = request.notification();
    return notification.alerts().stream()
        .filter(alert -> !alert.isResolved(notification.now()))
        .anyMatch(
            alert -> request.urgency(alert).wakes() && !Announcements.include(alert.labels()));
  }

  private String priority(SendRequest request, Renderer render) {
    boolean isDefault = texts.priority().template().equals(texts.priority().fallback());
    if (isDefault && !wakes(request)) {
      return "0";
    }
    String priority = render.text(texts.priority()).strip();
    // No route chose this receiver for a handoff, so the template was not written for one.
    if (priority.equals("2") && DirectAlerts.isHandoff(request.notification().groupKey())) {
      return "0";
    }
    if (priority.matches("(-?[012])?")) {
      return priority;
    }
    render.report(Cause.INVALID_CONTENT, "priority must be -2 to 2, found " + priority);
    return wakes(request) ? render.fallback(texts.priority()) : "0";
  }
}
