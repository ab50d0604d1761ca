package tocsin.sns;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.http.Sink;
import tocsin.integration.Fixtures;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Refused;

final class SnsTest {
  private static Notifier notifier(String url) {
    return Fixtures.read(
        new SnsKind(),
        Map.of(),
        "{api_url: '"
            + url
            + "', topic_arn: 'arn:aws:sns:eu-west-1:1:x.fifo', "
            + "attributes: {k: 'v {{ team }}'}, sigv4: {region: eu-west-1, "
            + "access_key: AKID, secret_key: secret-token}}");
  }

  @Test
  void aSignedFormIsPosted() throws InterruptedException {
    try (var sink = new Sink(Sink.text(200, ""))) {
      notifier(sink.url()).send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
      assertThat(sink.request().body())
          .startsWith("Action=Publish&Version=2010-03-31&TopicArn=arn%3Aaws%3Asns")
          .contains("&Subject=%3Csns.default.subject%3E&")
          .contains("&Message=%3Csns.default.message%3E&")
          .contains("&MessageAttributes.entry.1.Name=k&")
          .contains("&MessageAttributes.entry.1.Value.StringValue=v+sre&")
          .contains("&MessageDeduplicationId=0123456789abcdef");
      assertThat(sink.request().header("X-Amz-Date")).isEqualTo("20260816T100030Z");
      assertThat(sink.request().header("Authorization"))
          .startsWith(
              "AWS4-HMAC-SHA256 Credential=AKID/20260816/eu-west-1/sns/aws4_request,"
                  + " SignedHeaders=content-type;host;x-amz-content-sha256;"
                  + "x-amz-date, Signature=");
    }
  }

  @Test
  void withoutARegionNothingIsSent() throws InterruptedException {
    SendResult delivery =
        Fixtures.read(
                new SnsKind(), Map.of(), "{api_url: '{{ fail }}', phone_number: '+1', sigv4: {}}")
            .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))));
    assertThat(((Refused) delivery).cause()).startsWith("region not configured in sigv4.region");
  }

  @Test
  void invalidSettingsAreReported() {
    assertThat(Fixtures.problems(new SnsKind(), "{}"))
        .contains(
            "must provide either a Target ARN, Topic ARN, or Phone Number for SNS" + " config");
    assertThat(Fixtures.problems(new SnsKind(), "{topic_arn: x, sigv4: {access_key: y}}"))
        .contains("must provide a AWS SigV4 Access key and Secret Key");
    assertThat(Fixtures.problems(new SnsKind(), "{topic_arn: x, sigv4: {external_id: y}}"))
        .contains("external_id can only be used with role_arn");
    assertThat(
            Fixtures.problems(
                new SnsKind(), "{topic_arn: x, sigv4: {session_name: a b, tags: {'': c}}}"))
        .contains("session_name can only", "tags can only", "2 to 64", "1 to 128");
  }

  @Test
  void anErrorHidesThePhoneNumber() throws InterruptedException {
    try (var sink = new Sink(Sink.text(400, "<Message>+15555550101 is not valid</Message>"))) {
      Notifier notifier =
          Fixtures.read(
              new SnsKind(),
              Map.of(),
              "{api_url: '%s', phone_number: '+15555550101', sigv4: {region: eu-west-1, access_key: AKID, secret_key: secret-token}}"
                  .formatted(sink.url()));

      assertThat(
              notifier
                  .send(SendRequest.first(Fixtures.notification(Fixtures.firing("a"))))
                  .toString())
          .contains("400: <number> is not valid");
    }
  }
}
