package tocsin.twilio;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.http.Secret;
import tocsin.integration.Sha256;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Receiver;
import tocsin.outbox.IntegrationId;
import tocsin.receipt.Replies;

/// A key or an SMS that Twilio reports. It can act only on what the integrations sent whose token
/// signed it.
public final class TwilioCallback {
  private static final Logger LOG = LoggerFactory.getLogger(TwilioCallback.class);

  /// Phones capitalize the first word and add a full stop.
  private static final Pattern ACK = Pattern.compile("(?is)\\s*ack(?![a-z])\\D*(\\d*).*");

  private final List<Map.Entry<String, String>> form;
  private final Map<IntegrationId, Twilio> signers;

  /// Acknowledges the alerts of a call or message, and returns when that is durable.
  public interface Acknowledger {
    /// Acknowledges the request with a reply key.
    ///
    /// @param places the integrations that may have sent it
    Replies.Result reply(Set<IntegrationId> places, String replyKey, String comment)
        throws InterruptedException;
  }

  private TwilioCallback(List<Map.Entry<String, String>> form, Map<IntegrationId, Twilio> signers) {
    this.form = form;
    this.signers = signers;
  }

  /// The code of an SMS, which is the same on all members and for all retries.
  static String code(Notification notification) {
    long hash = Long.parseLong(Sha256.hex(notification.idempotencyKey()).substring(0, 12), 16);
    return String.valueOf(100_000 + hash % 900_000);
  }

  /// Ties a code to the number that got it.
  static String replyKey(String number, String code) {
    return Sha256.hex(number + " " + code);
  }

  /// Whether any integration has a `callback_url`.
  public static boolean isConfigured(List<Receiver> receivers) {
    return !integrations(receivers).isEmpty();
  }

  private static Map<IntegrationId, Twilio> integrations(List<Receiver> receivers) {
    var found = new HashMap<IntegrationId, Twilio>();
    for (Receiver receiver : receivers) {
      for (Integration each : receiver.integrations()) {
        if (each.followUp().orElse(null) instanceof Twilio twilio
            && twilio.callback().isPresent()) {
          found.put(new IntegrationId(receiver.name(), each.name(), each.index()), twilio);
        }
      }
    }
    return found;
  }

  /// Reads a request; empty unless the token of an integration signed it for its `callback_url`.
  ///
  /// @throws IllegalArgumentException if the body is not a form
  public static Optional<TwilioCallback> verify(
      List<Receiver> receivers, String signature, String body) {
    List<Map.Entry<String, String>> form =
        Stream.of(body.split("&", -1))
            .map(field -> field.split("=", 2))
            .map(pair ->
                Map.entry(
                    URLDecoder.decode(pair[0], UTF_8),
                    pair.length == 1 ? "" : URLDecoder.decode(pair[1], UTF_8)))
            .toList();
    var signed = new TwilioSignature(signature, form);
    var verdicts = new HashMap<Twilio.Callback, Boolean>();
    Map<IntegrationId, Twilio> signers = integrations(receivers);
    signers
        .values()
        .removeIf(twilio ->
            !verdicts.computeIfAbsent(
                twilio.callback().orElseThrow(), key -> matches(signed, key.token(), key.url())));
    return signers.isEmpty() ? Optional.empty() : Optional.of(new TwilioCallback(form, signers));
  }

  private static boolean matches(TwilioSignature signature, Secret token, URI url) {
    try {
      return signature.matches(token, url);
    } catch (IOException e) {
      LOG.atWarn().addKeyValue("err", e.getMessage()).log("Cannot read a Twilio auth token");
      return false;
    }
  }

  private String field(String name) {
    return form.stream()
        .filter(field -> field.getKey().equals(name))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse("");
  }

  /// Acts on the request, and returns the TwiML for the person.
  public String apply(Acknowledger acknowledger) throws InterruptedException {
    return field("CallSid").isEmpty() ? sms(acknowledger) : key(acknowledger);
  }

  private String key(Acknowledger acknowledger) throws InterruptedException {
    if (field("Digits").isEmpty()) {
      return Twiml.NOTHING;
    }
    if (!field("Digits").equals("1")) {
      return Twiml.askForKey(
          "Not acknowledged.", signers.values().iterator().next().callback().orElseThrow().url());
    }
    return Twiml.say(
        text(acknowledger.reply(signers.keySet(), field("CallSid"), "By phone"), "this call"));
  }

  /// Responds only to recipients, and only to `ack`, because each response costs a message.
  private String sms(Acknowledger acknowledger) throws InterruptedException {
    String from = field("From");
    var ack = ACK.matcher(field("Body"));
    if (!ack.matches() || signers.values().stream().noneMatch(twilio -> twilio.to().equals(from))) {
      return Twiml.NOTHING;
    }
    return Twiml.message(
        text(
            acknowledger.reply(signers.keySet(), replyKey(from, ack.group(1)), "By SMS"),
            "this code"));
  }

  private static String text(Replies.Result result, String subject) {
    return switch (result) {
      case ACKNOWLEDGED -> "Acknowledged.";
      case NOT_FIRING -> "These alerts are no longer firing.";
      case REPEATED -> "Nothing has changed, because " + subject + " was already used.";
      case UNKNOWN -> "Not acknowledged, because " + subject + " is unknown.";
    };
  }
}
