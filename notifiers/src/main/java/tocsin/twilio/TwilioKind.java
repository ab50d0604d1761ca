package tocsin.twilio;

import java.net.URI;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import tocsin.http.Secret;
import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.net.WebUrl;
import tocsin.notify.Notifier;
import tocsin.receipt.FollowUp;
import tocsin.yaml.Fields;

/// `twilio_configs`.
public final class TwilioKind implements IntegrationKind {
  private static final Duration RINGING = Duration.ofMinutes(1);
  private static final Duration MIN_RINGING = Duration.ofSeconds(5);

  /// Twilio's limit for ringing, which is also the longest pause of a destination.
  private static final Duration MAX_TIME = Duration.ofMinutes(10);

  /// More delays the alerts that follow an SMS. Less fills the sender's queue at Twilio, which
  /// sends about one segment a second for all recipients together.
  private static final Duration SMS_GAP = Duration.ofSeconds(15);

  /// The URL is part of a call's TwiML, whose length is limited.
  private static final int MAX_CALLBACK = 160;

  private static final String NUMBER = "\\+[1-9]\\d{1,14}";

  @Override
  public String name() {
    return "twilio";
  }

  @Override
  public boolean sendsResolved() {
    return false;
  }

  @Override
  public Notifier read(Fields fields, Defaults defaults) {
    var settings = new Settings(fields, defaults);
    Optional<Secret> token = settings.secret("auth_token");
    TwilioApi api = api(settings, token);
    Optional<URI> callback = fields.parsed("callback_url", TwilioKind::callback);
    if (callback.isPresent() && token.isEmpty()) {
      fields.problem(
          "callback_url",
          "needs auth_token or auth_token_file, because Twilio signs its requests with"
              + " that token and not with an API key");
    }
    Twilio.Mode mode = fields.parsed("mode", TwilioKind::mode).orElse(Twilio.Mode.CALL);
    Duration ringing = time(fields, "ring_timeout", MIN_RINGING).orElse(RINGING);
    if (mode == Twilio.Mode.SMS && fields.has("ring_timeout")) {
      fields.problem("ring_timeout", "applies only to the mode call");
    }
    Duration gap =
        mode == Twilio.Mode.SMS ? SMS_GAP : Collections.max(List.of(FollowUp.CALL_GAP, ringing));
    String number = "a number with its country code, such as +15555550100";
    var twilio =
        new Twilio(
            api,
            mode,
            mode == Twilio.Mode.CALL
                ? matching(settings, "from", NUMBER, number)
                : settings.required("from", "missing from in twilio_config"),
            matching(settings, "to", NUMBER, number),
            settings.fieldOr("text", DefaultText.TEMPLATE),
            callback.flatMap(url -> token.map(key -> new Twilio.Callback(url, key))),
            ringing,
            time(fields, "min_interval", Duration.ZERO).orElse(gap));
    settings.done("twilio");
    return settings.build(twilio);
  }

  private static TwilioApi api(Settings settings, Optional<Secret> token) {
    String account =
        matching(
            settings,
            "account_sid",
            "AC\\w+",
            "an account SID, which starts with AC; the SID of an API key goes in" + " api_key_sid");
    Optional<Secret> keySecret = settings.secret("api_key_secret");
    boolean hasKey = !settings.text("api_key_sid").isEmpty() || keySecret.isPresent();
    Optional<Secret> password = hasKey ? keySecret : token;
    if (password.isEmpty()) {
      settings.missing(
          hasKey
              ? "one of api_key_secret or api_key_secret_file must be configured"
              : "one of auth_token or auth_token_file must be configured, or an API" + " key");
    }
    return new TwilioApi(
        settings.sender(),
        settings.url("api_url", "", "https://api.twilio.com", ""),
        account,
        hasKey
            ? matching(
                settings, "api_key_sid", "SK\\w+", "the SID of an API key, which starts with SK")
            : account,
        password.orElse(Secret.of("")));
  }

  private static Optional<Duration> time(Fields fields, String key, Duration min) {
    Optional<Duration> time = fields.duration(key);
    if (time.filter(found -> found.compareTo(min) < 0 || found.compareTo(MAX_TIME) > 0)
        .isPresent()) {
      fields.problem(key, "expected " + min.toSeconds() + "s to " + MAX_TIME.toMinutes() + "m");
    }
    return time;
  }

  private static Twilio.Mode mode(String text) {
    return switch (text) {
      case "call" -> Twilio.Mode.CALL;
      case "sms" -> Twilio.Mode.SMS;
      default -> throw new IllegalArgumentException("expected call or sms, found " + text);
    };
  }

  private static URI callback(String text) {
    URI url = WebUrl.http(text);
    if (url.getHost() == null
        || url.getRawUserInfo() != null
        || url.getRawFragment() != null
        || url.toString().length() > MAX_CALLBACK) {
      throw new IllegalArgumentException(
          "expected a URL of at most "
              + MAX_CALLBACK
              + " characters, with a host name and without a login or fragment");
    }
    return url;
  }

  private static String matching(Settings settings, String key, String pattern, String expected) {
    String text = settings.required(key, "missing " + key + " in twilio_config");
    if (!text.isEmpty() && !text.matches(pattern)) {
      settings.fields().problem(key, "expected " + expected);
    }
    return text;
  }
}
