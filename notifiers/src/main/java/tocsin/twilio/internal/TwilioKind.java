package tocsin.twilio.internal;

import tocsin.integration.Defaults;
import tocsin.integration.IntegrationKind;
import tocsin.integration.Settings;
import tocsin.notify.Notifier;
import tocsin.url.WebUrl;
import tocsin.yaml.Fields;

import java.net.URI;

/// `twilio_configs`.
public final class TwilioKind implements IntegrationKind {
    /// Short enough to be spoken, and for one SMS. It also suits a call for many groups.
    private static final String TEXT =
            """
            {{ $alerts := .Alerts.Firing }}{{ if $alerts }}Firing{{ else }}{{ $alerts = .Alerts }}Resolved{{ end }}: \
            {{ with index $alerts 0 }}{{ .Labels.alertname }}{{ with .Annotations.summary }}, {{ . }}{{ end }}{{ end }}\
            {{ if gt (len $alerts) 1 }}. {{ len $alerts }} alerts in all{{ end }}.\
            """;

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
        var api =
                new TwilioApi(
                        settings.sender(),
                        settings.url("api_url", "", "https://api.twilio.com", ""),
                        matching(
                                settings,
                                "account_sid",
                                "AC\\w+",
                                "an account SID, which starts with AC"),
                        settings.requiredSecret(
                                "auth_token",
                                "",
                                "one of auth_token or auth_token_file must be configured"));
        Twilio.Mode mode = fields.parsed("mode", TwilioKind::mode).orElse(Twilio.Mode.CALL);
        String number = "a number with its country code, such as +15555550100";
        var twilio =
                new Twilio(
                        api,
                        mode,
                        mode == Twilio.Mode.CALL
                                ? matching(settings, "from", NUMBER, number)
                                : settings.required("from", "missing from in twilio_config"),
                        matching(settings, "to", NUMBER, number),
                        settings.fieldOr("text", TEXT),
                        fields.parsed("callback_url", TwilioKind::callback));
        settings.done("twilio");
        return settings.build(twilio);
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
