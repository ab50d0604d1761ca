package tocsin.pushover;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notify.Delivery;
import tocsin.notify.Notifier;
import tocsin.receipt.internal.FollowUp;
import tocsin.receipt.internal.Ticket;

import java.net.URI;
import java.util.List;
import java.util.Map;

final class PushoverTest {
    private static Notifier notifier(String url) {
        return Fixtures.read(
                new PushoverKind(URI.create(url + "/1/messages.json")),
                Map.of(),
                "{user_key: u, token: secret-token, priority: '1', title: 'a b', html: true, ttl:"
                        + " 90s}");
    }

    @Test
    void allParametersAreInTheQuery() throws InterruptedException {
        try (var sink = new Sink(Sink.text(200, ""))) {
            notifier(sink.url()).send(Fixtures.notification(Fixtures.firing("a")));
            assertThat(sink.request().target())
                    .isEqualTo(
                            "/1/messages.json?device=&expire=3600&html=1"
                                    + "&message=html%3A%3Cpushover.default.message%3E&priority=1"
                                    + "&retry=60&sound=&title=a+b&token=secret-token&ttl=90"
                                    + "&url=%3Cpushover.default.url%3E&url_title=&user=u");
            assertThat(sink.request().body()).isEmpty();
            assertThat(sink.request().header("Content-Type")).isEqualTo("text/plain");
        }
    }

    private static Notifier at(Sink sink, String token) {
        return Fixtures.read(
                new PushoverKind(),
                Map.of(),
                "{api_url: '%s', user_key: u, token: '%s', priority: '2'}"
                        .formatted(sink.url(), token));
    }

    private static FollowUp.Alarm alarm(Sink sink) {
        return (FollowUp.Alarm) at(sink, "secret-token").unwrap(FollowUp.class).orElseThrow();
    }

    @ParameterizedTest
    @CsvSource({"secret-token,true", "{{ team }},false"})
    void theReceiptIsKeptUnlessTheTokenIsATemplate(String token, boolean kept)
            throws InterruptedException {
        try (var sink = new Sink(Sink.json(200, "{\"status\":1,\"receipt\":\"r1\"}"))) {
            assertThat(at(sink, token).send(Fixtures.notification(Fixtures.firing("a"))))
                    .isEqualTo(
                            new Delivery.Delivered(
                                    kept ? new Ticket("r1", "").data() : Map.of(), "status 200"));
            assertThat(sink.request().target()).startsWith("/1/messages.json?");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "200,0,0,Pending",
        "200,1,0,ACKNOWLEDGED",
        "200,1,1,ACKNOWLEDGED",
        "200,0,1,NOT_ANSWERED",
        "404,0,0,UNKNOWN",
        "503,0,0,Failed"
    })
    void aReceiptIsPolled(int status, int acknowledged, int expired, String expected)
            throws InterruptedException {
        try (var sink =
                new Sink(
                        Sink.json(
                                status,
                                "{\"acknowledged\":%d,\"expired\":%d}"
                                        .formatted(acknowledged, expired)))) {
            assertThat(alarm(sink).poll("r1").toString()).contains(expected);
            assertThat(sink.request().target()).isEqualTo("/1/receipts/r1.json?token=secret-token");
        }
    }

    @Test
    void aFailedPollDoesNotShowTheToken() throws InterruptedException {
        for (Sink.Reply reply : List.of(Sink.echo(500), Sink.reset())) {
            try (var sink = new Sink(reply)) {
                assertThat(alarm(sink).poll("r1").toString())
                        .startsWith("Failed")
                        .doesNotContain("secret-token");
            }
        }
    }

    @Test
    void aQuotaThatIsUsedUpIsARefusal() throws InterruptedException {
        try (var sink = new Sink(Sink.json(429, "{\"status\":0,\"errors\":[\"limit\"]}"))) {
            assertThat(at(sink, "t").send(Fixtures.notification(Fixtures.firing("a"))))
                    .isInstanceOf(Delivery.Refused.class);
        }
    }

    @Test
    void invalidSettingsAreReported() {
        assertThat(
                        Fixtures.problems(
                                new PushoverKind(),
                                "{user_key: x, token: '{{ team }}', acknowledge: true, api_url:"
                                        + " nowhere}"))
                .contains("needs a token that is not a template", "api_url");
        assertThat(Fixtures.problems(new PushoverKind(), "{token: x}"))
                .contains("one of user_key or user_key_file must be configured");
        assertThat(Fixtures.problems(new PushoverKind(), "{user_key: x}"))
                .contains("one of token or token_file must be configured");
        assertThat(
                        Fixtures.problems(
                                new PushoverKind(),
                                "{user_key: x, token: y, html: true, monospace: true}"))
                .contains("at most one of monospace & html must be configured");
    }
}
