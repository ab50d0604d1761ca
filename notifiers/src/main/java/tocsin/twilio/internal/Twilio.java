package tocsin.twilio.internal;

import tocsin.http.Answer;
import tocsin.http.Answers;
import tocsin.integration.Degradation;
import tocsin.integration.Json;
import tocsin.integration.MessageField;
import tocsin.integration.Provider;
import tocsin.integration.Renderer;
import tocsin.integration.Sha256;
import tocsin.integration.TextLimit;
import tocsin.integration.internal.FollowUps;
import tocsin.notify.Delivery;
import tocsin.notify.Notification;
import tocsin.receipt.internal.FollowUp;
import tocsin.receipt.internal.Receipt;
import tocsin.receipt.internal.Ticket;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Calls one number, or sends it an SMS. Twilio only queues a request, so its outcome is polled.
///
/// @param callback where Twilio posts a key or a reply
record Twilio(
        TwilioApi api, Mode mode, String from, String to, MessageField text, Optional<URI> callback)
        implements Provider, FollowUp {
    /// Escaping can make a text five times as long, and TwiML may have 4,000 characters.
    private static final TextLimit SPOKEN = new TextLimit(600, TextLimit.Unit.UTF16);

    private static final TextLimit WRITTEN = new TextLimit(1_600, TextLimit.Unit.UTF16);
    private static final Duration RINGING = Duration.ofMinutes(1);

    /// Twilio would otherwise deliver a page up to ten hours late.
    private static final Duration SMS_VALIDITY = Duration.ofMinutes(10);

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
    public Delivery send(Notification notification, Renderer render)
            throws IOException, InterruptedException {
        String words = render.required(text).strip();
        String code = TwilioCallback.code(notification);
        Optional<URI> answerAt = callback.filter(_ -> notification.isFiring());
        var form = new HashMap<>(Map.of("To", to, "From", from));
        if (mode == Mode.CALL) {
            form.put("Timeout", String.valueOf(RINGING.toSeconds()));
            String spoken = fit(words, SPOKEN, render);
            form.put(
                    "Twiml",
                    answerAt.map(url -> Twiml.askForKey(spoken, url)).orElse(Twiml.say(spoken)));
        } else {
            form.put("ValidityPeriod", String.valueOf(SMS_VALIDITY.toSeconds()));
            String hint = answerAt.isPresent() ? "\nTo acknowledge, reply: ack " + code : "";
            form.put("Body", fit(words, WRITTEN.minus(hint), render) + hint);
        }
        Answer response = api.create(mode.resource, form);
        if (!response.isSuccess()) {
            return api.failure(response);
        }
        String id = Json.text(Json.object(response.whole()), "sid");
        String replyKey =
                answerAt.isEmpty()
                        ? ""
                        : mode == Mode.CALL ? id : TwilioCallback.replyKey(to, code);
        // A retry would ring again, so a response without an ID counts as accepted.
        return id.matches("\\w{1,64}")
                ? new Delivery.Delivered(new Ticket(id, replyKey).data(), "queued as " + id)
                : Answers.judge(response);
    }

    private static String fit(String words, TextLimit limit, Renderer render) {
        if (!limit.allows(words)) {
            render.report(
                    Degradation.Cause.TRUNCATED,
                    "message length "
                            + limit.length(words)
                            + " exceeds the limit of "
                            + limit.max());
        }
        return limit.cut(words);
    }

    @Override
    public Duration lifetime() {
        return SMS_VALIDITY.plusMinutes(5);
    }

    /// Has the account, so that one team cannot delay the calls of another.
    @Override
    public Optional<String> phone() {
        return mode == Mode.CALL
                ? Optional.of(Sha256.hex(api.url() + " " + api.account() + " " + to))
                : Optional.empty();
    }

    @Override
    public Result poll(String id) throws InterruptedException {
        try {
            Answer response = api.get(mode.resource, id);
            return response.isSuccess()
                    ? outcome(Json.object(response.text()))
                    : new Failed("unexpected status code " + response.status());
        } catch (IOException e) {
            return FollowUps.failed(e);
        }
    }

    private Result outcome(Map<String, Object> resource) {
        String status = Json.text(resource, "status");
        String code = TwilioApi.code(resource, "error_code");
        String why = " (" + (code.isEmpty() ? status : TwilioApi.describe(code)) + ")";
        return switch (status) {
            case "completed" ->
                    new Ended(
                            Receipt.State.REACHED, "the call was answered, possibly by voicemail");
            case "delivered", "read" -> new Ended(Receipt.State.REACHED, "the SMS was delivered");
            case "busy", "no-answer" ->
                    new Ended(Receipt.State.NOT_ANSWERED, "the call was not answered" + why);
            case "failed", "canceled", "undelivered" ->
                    new Ended(
                            Receipt.State.NOT_DELIVERED,
                            (mode == Mode.CALL
                                            ? "the call was not connected"
                                            : "the SMS was not delivered")
                                    + why);
            default -> new Pending();
        };
    }
}
