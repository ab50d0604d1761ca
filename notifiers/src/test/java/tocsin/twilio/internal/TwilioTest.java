package tocsin.twilio.internal;

import static org.assertj.core.api.Assertions.assertThat;

import static java.nio.charset.StandardCharsets.UTF_8;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.http.Secret;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notify.Delivery;
import tocsin.notify.Notifier;
import tocsin.receipt.internal.FollowUp;
import tocsin.receipt.internal.Ticket;
import tocsin.template.TemplateException;

import java.io.IOException;
import java.net.URI;
import java.net.URLDecoder;
import java.util.List;
import java.util.Map;

final class TwilioTest {
    private static final Sink.Reply QUEUED =
            Sink.json(201, "{\"sid\":\"CA1\",\"status\":\"queued\"}");

    private static Notifier notifier(Sink sink, String more) throws TemplateException {
        return Fixtures.read(
                new TwilioKind(),
                Fixtures.withTemplates(),
                "{api_url: '%s', account_sid: AC1, auth_token: secret, from: +15555550100, to: +15555550101, %s}"
                        .formatted(sink.url(), more));
    }

    private static String form(Sink sink) {
        return URLDecoder.decode(sink.request().body(), UTF_8);
    }

    @Test
    void aCallSpeaksItsAlerts() throws Exception {
        try (var sink = new Sink(QUEUED)) {
            Delivery result =
                    notifier(sink, "")
                            .send(
                                    Fixtures.notification(
                                            Fixtures.firing("<a&\u0001b>"),
                                            Fixtures.firing("c"),
                                            Fixtures.resolved("d")));

            assertThat(result)
                    .isEqualTo(
                            new Delivery.Delivered(new Ticket("CA1", "").data(), "queued as CA1"));
            assertThat(sink.request().target()).isEqualTo("/2010-04-01/Accounts/AC1/Calls.json");
            assertThat(sink.request().header("Authorization")).isEqualTo("Basic QUMxOnNlY3JldA==");
            assertThat(form(sink))
                    .isEqualTo(
                            "From=+15555550100&Timeout=60&To=+15555550101&Twiml=<Response><Say>Firing:"
                                + " HighCPU, CPU high on &lt;a&amp; b&gt;. 2 alerts in"
                                + " all.</Say></Response>");
        }
    }

    @Test
    void anSmsExpiresAfterTenMinutes() throws Exception {
        try (var sink = new Sink(QUEUED)) {
            notifier(sink, "mode: sms").send(Fixtures.notification(Fixtures.resolved("a")));

            assertThat(sink.request().target()).endsWith("/Messages.json");
            assertThat(form(sink))
                    .isEqualTo(
                            "Body=Resolved: HighCPU, CPU high on"
                                    + " a.&From=+15555550100&To=+15555550101&ValidityPeriod=600");
        }
    }

    @ParameterizedTest
    @CsvSource({"call,Twiml=,4000", "sms,Body=,1600"})
    void longTextsAreCut(String mode, String field, int limit) throws Exception {
        try (var sink = new Sink(QUEUED)) {
            Notifier notifier =
                    notifier(
                            sink,
                            "callback_url: 'https://t.example/?"
                                    + "&".repeat(141)
                                    + "', mode: "
                                    + mode);
            notifier.send(Fixtures.notification(Fixtures.firing("&".repeat(9_000))));

            String value = sink.request().body().replaceFirst(".*" + field + "([^&]*).*", "$1");
            assertThat(URLDecoder.decode(value, UTF_8)).hasSizeBetween(1_000, limit);
            assertThat(Fixtures.degradations(notifier)).contains("exceeds the limit");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "429,20429,TryLater",
        "500,20500,TryLater",
        "401,20003,Refused",
        "400,21211,Refused",
        "400,21610,Refused"
    })
    void errorsAreClassified(int status, int code, String kind) throws Exception {
        try (var sink = new Sink(Sink.json(status, "{\"code\":" + code + ",\"message\":\"No\"}"))) {
            assertThat(
                            notifier(sink, "")
                                    .send(Fixtures.notification(Fixtures.firing("a")))
                                    .toString())
                    .startsWith(kind)
                    .contains("No (error " + code);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    call | ringing     | null  | Pending
                    call | in-progress | null  | Pending
                    call | completed   | null  | REACHED
                    call | busy        | null  | NOT_ANSWERED, text=the call was not answered (busy)
                    call | no-answer   | null  | NOT_ANSWERED
                    call | failed      | null  | NOT_DELIVERED, text=the call was not connected (failed)
                    sms  | sent        | null  | Pending
                    sms  | delivered   | null  | REACHED
                    sms  | undelivered | 30034 | NOT_DELIVERED, text=the SMS was not delivered (error 30034
                    """)
    void outcomesArePolled(String mode, String status, String code, String expected)
            throws Exception {
        try (var sink =
                new Sink(
                        Sink.json(
                                200,
                                "{\"status\":\"%s\",\"error_code\":%s}".formatted(status, code)))) {
            assertThat(
                            notifier(sink, "mode: " + mode)
                                    .unwrap(FollowUp.class)
                                    .orElseThrow()
                                    .poll("X1")
                                    .toString())
                    .contains(expected);
            assertThat(sink.request().target())
                    .endsWith((mode.equals("sms") ? "Messages" : "Calls") + "/X1.json");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "secret,https://tocsin.example,true",
        "secret,https://tocsin.example:443,true",
        "secret,https://tocsin.example:8443,true",
        "secret,http://tocsin.example,false",
        "other,https://tocsin.example,false"
    })
    void aSignatureCoversTheUrlWithOrWithoutItsPort(String token, String host, boolean valid)
            throws IOException {
        var signature =
                new TwilioSignature(
                        "3x9of0ckAF7ZRtgLO+cCmYnmebw=",
                        List.of(
                                Map.entry("To", "+15555550100"),
                                Map.entry("CallSid", "CA1"),
                                Map.entry("Digits", "1")));
        assertThat(
                        signature.matches(
                                Secret.of(token), URI.create(host + "/api/tocsin/v1/twilio?n=7")))
                .isEqualTo(valid);
    }

    @Test
    void invalidSettingsAreReported() {
        assertThat(
                        Fixtures.problems(
                                new TwilioKind(),
                                "{api_url: 'http://127.0.0.1:1', account_sid: a/b, mode: fax, to:"
                                        + " '0170 1'}"))
                .contains(
                        "alertmanager.yml:1",
                        "expected an account SID",
                        "one of auth_token or auth_token_file",
                        "expected call or sms",
                        "missing from",
                        "expected a number with its country code");
    }
}
