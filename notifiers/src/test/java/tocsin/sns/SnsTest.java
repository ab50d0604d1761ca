package tocsin.sns;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tocsin.http.Destinations;
import tocsin.http.Sink;
import tocsin.http.TestNetworks;
import tocsin.integration.Fixtures;
import tocsin.notify.Delivery;
import tocsin.notify.Delivery.Refused;
import tocsin.notify.Notifier;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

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
            notifier(sink.url()).send(Fixtures.notification(Fixtures.firing("a")));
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

    private static final String KEYS =
            "{\"AccessKeyId\": \"ASIA\", \"SecretAccessKey\": \"s3cret\", \"Token\": \"session\","
                    + " \"Expiration\": \"2026-08-16T16:00:30Z\"}";

    private static String accessKey(Sink.Request request) {
        return request.header("Authorization").replaceAll(".*Credential=(\\w+)/.*", "$1");
    }

    /// Tells twice with what the environment gives; the keys are asked for once.
    private static Sink.Request told(Map<String, String> environment) throws InterruptedException {
        try (var sink = new Sink(Sink.text(200, ""))) {
            var network = TestNetworks.network(Destinations.DEFAULT, environment);
            Notifier notifier =
                    Fixtures.read(
                            new SnsKind(),
                            network,
                            "{api_url: '"
                                    + sink.url()
                                    + "', phone_number: '+1', sigv4: {region: eu-west-1}}");
            notifier.send(Fixtures.notification(Fixtures.firing("a")));
            notifier.send(Fixtures.notification(Fixtures.firing("a")));
            assertThat(sink.requests()).hasSize(2);
            return sink.requests().getLast();
        }
    }

    @Test
    void podsTakeOnTheRoleOfTheirServiceAccount(@TempDir Path folder) throws Exception {
        Path token = Files.writeString(folder.resolve("token"), "of-the-pod\n");
        String answer =
                "<R><Credentials><AccessKeyId>ASIA</AccessKeyId><SecretAccessKey>s3cret"
                        + "</SecretAccessKey><SessionToken>session</SessionToken>"
                        + "<Expiration>2026-08-16T11:00:30Z</Expiration></Credentials></R>";
        try (var sts = new Sink(Sink.text(200, answer))) {
            Sink.Request told =
                    told(
                            Map.of(
                                    "AWS_WEB_IDENTITY_TOKEN_FILE",
                                    token.toString(),
                                    "AWS_ROLE_ARN",
                                    "arn:aws:iam::1:role/pager",
                                    "AWS_ENDPOINT_URL_STS",
                                    sts.url() + "/"));
            assertThat(accessKey(told)).isEqualTo("ASIA");
            assertThat(told.header("X-Amz-Security-Token")).isEqualTo("session");
            assertThat(sts.request().body())
                    .isEqualTo(
                            "Action=AssumeRoleWithWebIdentity&RoleArn=arn%3Aaws%3Aiam%3A%3A1%3Arole"
                                    + "%2Fpager&RoleSessionName=tocsin&Version=2011-06-15"
                                    + "&WebIdentityToken=of-the-pod");
            assertThat(sts.request().header("Authorization")).isEmpty();
        }
    }

    @Test
    void containersAskTheirEndpoint() throws InterruptedException {
        try (var endpoint = new Sink(Sink.json(200, KEYS))) {
            Sink.Request told =
                    told(
                            Map.of(
                                    "AWS_CONTAINER_CREDENTIALS_FULL_URI",
                                    endpoint.url() + "/v1/credentials",
                                    "AWS_CONTAINER_AUTHORIZATION_TOKEN",
                                    "of-the-container"));
            assertThat(accessKey(told)).isEqualTo("ASIA");
            assertThat(endpoint.request().target()).isEqualTo("/v1/credentials");
            assertThat(endpoint.request().header("Authorization")).isEqualTo("of-the-container");
        }
    }

    @Test
    void instancesAskTheirMetadataWithATokenOfVersionTwo() throws InterruptedException {
        try (var metadata =
                new Sink(Sink.text(200, "t0ken"), Sink.text(200, "pager"), Sink.json(200, KEYS))) {
            Sink.Request told =
                    told(Map.of("AWS_EC2_METADATA_SERVICE_ENDPOINT", metadata.url() + "/"));
            assertThat(accessKey(told)).isEqualTo("ASIA");
            assertThat(metadata.requests())
                    .extracting(each -> each.method() + " " + each.target())
                    .containsExactly(
                            "PUT /latest/api/token",
                            "GET /latest/meta-data/iam/security-credentials/",
                            "GET /latest/meta-data/iam/security-credentials/pager");
            assertThat(metadata.requests().getLast().header("X-Aws-Ec2-Metadata-Token"))
                    .isEqualTo("t0ken");
        }
    }

    @Test
    void withoutARegionNothingIsSent() throws InterruptedException {
        Delivery delivery =
                Fixtures.read(new SnsKind(), Map.of(), "{phone_number: '+1', sigv4: {}}")
                        .send(Fixtures.notification(Fixtures.firing("a")));
        assertThat(((Refused) delivery).cause()).startsWith("region not configured in sns.sigv4");
    }

    @Test
    void settingsThatCannotBeAreNamed() {
        assertThat(Fixtures.problems(new SnsKind(), "{}"))
                .contains(
                        "must provide either a Target ARN, Topic ARN, or Phone Number for SNS"
                                + " config");
        assertThat(Fixtures.problems(new SnsKind(), "{topic_arn: x, sigv4: {access_key: y}}"))
                .contains("must provide a AWS SigV4 Access key and Secret Key");
        assertThat(Fixtures.problems(new SnsKind(), "{topic_arn: x, sigv4: {external_id: y}}"))
                .contains("external_id can only be used with role_arn");
    }
}
