package tocsin.twilio;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import tocsin.http.HttpResponse;
import tocsin.http.RequestFailure;
import tocsin.http.Secret;
import tocsin.integration.Degradation;
import tocsin.integration.Json;
import tocsin.integration.MessageField;
import tocsin.integration.Renderer;
import tocsin.integration.SendResults;
import tocsin.integration.Sha256;
import tocsin.integration.TextLimit;
import tocsin.layout.Preview;
import tocsin.layout.Previewable;
import tocsin.notify.Notification;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Receipt;
import tocsin.receipt.Ticket;

/// Calls one number, or sends it an SMS. Twilio only queues a request, so its outcome is polled.
///
/// @param callback where Twilio posts a key or a reply
/// @param ringing for how long a call rings
/// @param gap zero if each group gets its own request at once
record Twilio(
    TwilioApi api,
    Mode mode,
    String from,
    String to,
    MessageField text,
    Optional<Callback> callback,
    Duration ringing,
    Duration gap)
    implements Previewable, FollowUp {
  /// Escaping can make a text five times as long, and TwiML may have 4,000 characters.
  private static final TextLimit SPOKEN = new TextLimit(600, TextLimit.Unit.UTF16);

  private static final TextLimit WRITTEN = new TextLimit(1_600, TextLimit.Unit.UTF16);

  /// Twilio would otherwise deliver a page up to ten hours late.
  private static final Duration SMS_VALIDITY = Duration.ofMinutes(10);

  /// Where Twilio posts, and the token with which it signs. An API key signs nothing.
  record Callback(URI url, Secret token) {}

  /// How the number is reached.
  enum Mode {
    CALL("Calls"),
    SMS("Messages");

    private final String resource;

    Mode(String resource) {
      this.resource = resource;
    }
  }

  @Override
  public Preview preview(SendRequest request, Renderer render) {
    return Preview.of(
        mode == Mode.CALL ? "Call" : "SMS",
        words(request, mode == Mode.CALL ? SPOKEN : WRITTEN, render));
  }

  @Override
  public SendResult send(SendRequest request, Renderer render)
      throws IOException, InterruptedException {
    Notification notification = request.notification();
    String code = TwilioCallback.code(notification);
    Optional<URI> answerAt =
        notification.isFiring() ? callback.map(Callback::url) : Optional.empty();
    var form = new HashMap<>(Map.of("To", to, "From", from));
    if (mode == Mode.CALL) {
      form.put("Timeout", String.valueOf(ringing.toSeconds()));
      if (notification.isFiring()) {
        form.put("MachineDetection", "Enable");
      }
      String spoken = words(request, SPOKEN, render);
      form.put(
          "Twiml", answerAt.map(url -> Twiml.askForKey(spoken, url)).orElse(Twiml.say(spoken)));
    } else {
      form.put("ValidityPeriod", String.valueOf(SMS_VALIDITY.toSeconds()));
      String hint = answerAt.isPresent() ? "\nTo acknowledge, reply: ack " + code : "";
      form.put("Body", words(request, WRITTEN.minus(hint), render) + hint);
    }
    HttpResponse response = api.create(mode.resource, form);
    if (!response.isSuccess()) {
      return api.failure(response);
    }
    String id = Json.text(Json.object(response.whole()), "sid");
    String replyKey =
        answerAt.isEmpty() ? "" : mode == Mode.CALL ? id : TwilioCallback.replyKey(to, code);
    // A retry would ring again, so a response without an ID counts as accepted.
    if (!id.matches("\\w{1,64}")) {
      return SendResults.judge(response);
    }

    return new SendResult.Delivered(Map.of(), "queued as " + id)
        .withTicket(new Ticket(id, replyKey));
  }

  private String words(SendRequest request, TextLimit limit, Renderer render) {
    if (!text.template().equals(DefaultText.TEMPLATE)) {
      return fit(render.required(text).strip(), limit, render);
    }
    var standard = new DefaultText(request);
    String opening = render.about(standard.ordered()).required(text).strip();
    String details = standard.details(opening);
    return fit(opening, limit.minus(details), render) + details;
  }

  private static String fit(String words, TextLimit limit, Renderer render) {
    if (!limit.allows(words)) {
      render.report(
          Degradation.Cause.TRUNCATED,
          "message length " + limit.length(words) + " exceeds the limit of " + limit.max());
    }
    return limit.cut(words);
  }

  @Override
  public Duration lifetime() {
    return SMS_VALIDITY.plusMinutes(5);
  }

  /// Has the account, so that one team cannot delay the calls of another. An SMS does not wait for
  /// a call.
  @Override
  public Optional<String> phone() {
    String line = api.url() + " " + api.account() + " " + to + (mode == Mode.SMS ? " sms" : "");
    return gap.isZero() ? Optional.empty() : Optional.of(Sha256.hex(line));
  }

  @Override
  public Result poll(String id) throws InterruptedException {
    try {
      HttpResponse response = api.get(mode.resource, id);
      return response.isSuccess()
          ? outcome(Json.object(response.text()))
          : new Failed("unexpected status code " + response.status());
    } catch (IOException e) {
      return new FollowUp.Failed(RequestFailure.of(e).message());
    }
  }

  private Result outcome(Map<String, Object> resource) {
    String status = Json.text(resource, "status");
    String code = TwilioApi.code(resource, "error_code");
    String reason = " (" + (code.isEmpty() ? status : TwilioApi.describe(code)) + ")";
    return switch (status) {
      case "completed" ->
          Json.text(resource, "answered_by").matches("machine.*|fax")
              ? new Ended(Receipt.State.NOT_ANSWERED, "a machine took the call")
              : new Ended(Receipt.State.REACHED, "the call was answered");
      case "delivered", "read" -> new Ended(Receipt.State.REACHED, "the SMS was delivered");
      case "busy", "no-answer" ->
          new Ended(Receipt.State.NOT_ANSWERED, "the call was not answered" + reason);
      case "failed", "canceled", "undelivered" ->
          new Ended(
              Receipt.State.NOT_DELIVERED,
              (mode == Mode.CALL ? "the call was not connected" : "the SMS was not delivered")
                  + reason);
      default -> new Pending();
    };
  }
}
