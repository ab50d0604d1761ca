package tocsin.sns;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.http.Cidr;
import tocsin.http.Destinations;
import tocsin.http.HttpSender;
import tocsin.http.HttpSender.Request;
import tocsin.http.HttpSettings;
import tocsin.http.Secret;
import tocsin.http.Sink;
import tocsin.http.TestNetworks;
import tocsin.integration.Fixtures;
import tocsin.notify.Notifier;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.notify.SendResult.Delivered;

/// Every AWS endpoint here is a local mock. The SDK reads the container and instance endpoints from
/// the process, so these tests also set its system properties.
final class AwsCredentialsTest {
  private static final String KEYS =
      """
      {"Version": 1, "AccessKeyId": "ASIA", "SecretAccessKey": "s3cret", "Token": "session",
       "SessionToken": "session", "Expiration": "2099-01-01T00:00:00Z"}
      """;
  private static final String ROLE =
      """
      <%1$sResponse><%1$sResult><Credentials><AccessKeyId>ASIA</AccessKeyId>
      <SecretAccessKey>s3cret</SecretAccessKey><SessionToken>session</SessionToken>
      <Expiration>2099-01-01T00:00:00Z</Expiration></Credentials></%1$sResult></%1$sResponse>
      """;

  @TempDir private Path folder;
  private final Sink sns = new Sink(Sink.text(200, ""));
  private final Sink aws = new Sink();
  private final Map<String, String> environment = new HashMap<>();
  private final Map<String, String> properties =
      Map.of(
          "aws.ec2MetadataServiceEndpoint",
          aws.url(),
          "aws.containerCredentialsFullUri",
          aws.url() + "/container",
          "aws.containerCredentialsPath",
          "/container",
          "aws.containerServiceEndpoint",
          aws.url(),
          "aws.containerAuthorizationToken",
          "container-token",
          "aws.disableEc2Metadata",
          "false");

  @BeforeEach
  void pointEverythingAtTheMock() {
    properties.forEach(System::setProperty);
    environment.put("HOME", folder.toString());
    environment.put("AWS_CONFIG_FILE", folder.resolve("config").toString());
    environment.put("AWS_ENDPOINT_URL", aws.url());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
  }

  @AfterEach
  void close() {
    properties.keySet().forEach(System::clearProperty);
    sns.close();
    aws.close();
  }

  private Notifier notifier(String sigv4, Destinations destinations) {
    return Fixtures.read(
        new SnsKind(),
        TestNetworks.network(destinations, environment),
        "{api_url: '%s', phone_number: '+1', sigv4: {region: eu-west-1, %s}}"
            .formatted(sns.url(), sigv4));
  }

  private static SendResult send(Notifier notifier) throws InterruptedException {
    return notifier.send(SendRequest.first(Fixtures.group(1, "")));
  }

  /// Sends twice, so that callers can check that credentials are cached.
  private void assertSignsWithTemporaryKeys(String sigv4) throws InterruptedException {
    Notifier notifier = notifier(sigv4, Destinations.DEFAULT);
    assertThat(List.of(send(notifier), send(notifier))).hasOnlyElementsOfType(Delivered.class);
    assertThat(sns.requests().getLast().header("Authorization")).contains("Credential=ASIA/");
    assertThat(sns.requests().getLast().header("X-Amz-Security-Token")).isEqualTo("session");
  }

  private void config(String text) throws IOException {
    Files.writeString(folder.resolve("config"), text);
  }

  @Test
  void aPodAssumesTheRoleOfItsServiceAccount() throws Exception {
    environment.put(
        "AWS_WEB_IDENTITY_TOKEN_FILE",
        Files.writeString(folder.resolve("token"), "pod-token\n").toString());
    environment.put("AWS_ROLE_ARN", "pager");
    aws.then(Sink.text(200, ROLE.formatted("AssumeRoleWithWebIdentity")));
    assertSignsWithTemporaryKeys("");
    assertThat(aws.request().body().split("&", -1))
        .contains("RoleArn=pager", "WebIdentityToken=pod-token");
    assertThat(aws.request().header("Authorization")).isEmpty();
  }

  @Test
  void rolesAreChainedFromAProfile() throws Exception {
    config(
        """
        [profile p]
        role_arn=first
        source_profile=base
        [profile base]
        aws_access_key_id=BASE
        aws_secret_access_key=s
        """);
    aws.then(Sink.text(200, ROLE.formatted("AssumeRole")));
    assertSignsWithTemporaryKeys(
        "profile: p, role_arn: second, external_id: ext, session_name: pager, tags: {team:"
            + " db}");
    assertThat(aws.requests()).hasSize(2);
    assertThat(aws.requests().getFirst().header("Authorization")).contains("Credential=BASE/");
    assertThat(aws.requests().getFirst().body()).doesNotContain("Tags");
    assertThat(aws.requests().getLast().body())
        .contains(
            "RoleArn=second",
            "ExternalId=ext",
            "RoleSessionName=pager",
            "Tags.member.1.Key=team",
            "Tags.member.1.Value=db");
  }

  @Test
  void aProfileRunsItsCredentialProcess() throws Exception {
    config("[default]\ncredential_process=cat " + Files.writeString(folder.resolve("keys"), KEYS));
    assertSignsWithTemporaryKeys("");
  }

  @Test
  void aContainerUsesItsEndpoint() throws Exception {
    environment.put("AWS_CONTAINER_CREDENTIALS_FULL_URI", aws.url() + "/container");
    aws.then(Sink.json(200, KEYS));
    assertSignsWithTemporaryKeys("");
    assertThat(aws.request().header("Authorization")).isEqualTo("container-token");
  }

  @Test
  void anInstanceUsesImdsV2() throws Exception {
    environment.remove("AWS_EC2_METADATA_DISABLED");
    aws.then(Sink.text(200, "t0ken"), Sink.text(200, "pager"), Sink.json(200, KEYS));
    assertSignsWithTemporaryKeys("");
    assertThat(aws.requests()).hasSize(3);
    assertThat(aws.requests().getLast().header("X-Aws-Ec2-Metadata-Token")).isEqualTo("t0ken");
  }

  @Test
  void rotatedKeysAreUsedWithoutAReload() throws Exception {
    Notifier notifier = notifier("", Destinations.DEFAULT);
    for (String key : List.of("OLD", "ROTATED")) {
      config("[default]\naws_secret_access_key=s\naws_access_key_id=" + key);
      send(notifier);
      assertThat(sns.requests().getLast().header("Authorization")).contains("Credential=" + key);
    }
  }

  @Test
  void stsRequestsObeyTheDestinationRules() throws Exception {
    var noLoopback = new Destinations(List.of(), List.of(Cidr.parse("127.0.0.0/8")));
    assertThat(send(notifier("access_key: a, secret_key: s, role_arn: r", noLoopback)).toString())
        .contains("denied");
    assertThat(aws.requests()).isEmpty();
  }

  @Test
  void errorsNameTheCause() throws Exception {
    Notifier notifier = notifier("", Destinations.DEFAULT);
    assertThat(send(notifier).toString()).contains("no AWS credentials");
    config(
        """
        [default]
        role_arn=a
        source_profile=b
        [profile b]
        role_arn=b
        source_profile=default
        """);
    assertThat(send(notifier).toString()).contains("forms a cycle");
  }

  /// The expected value was computed with botocore. Nothing is sent.
  @Test
  void theSignatureMatchesBotocore() throws IOException {
    var settings =
        new SigV4Settings(
            "us-east-1",
            "AKIDEXAMPLE",
            Optional.of(Secret.of("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY")),
            "",
            "",
            "",
            "",
            Map.of(),
            false);
    var signer =
        new AwsSigner(
            settings,
            new AwsEnvironment(environment),
            new HttpSender(HttpSettings.DEFAULT, Fixtures.NETWORK));
    Request signed =
        signer.sign(
            URI.create(signer.endpoint()),
            "Action=Publish&Version=2010-03-31".getBytes(StandardCharsets.UTF_8),
            Instant.parse("2015-08-30T12:36:00Z"));
    assertThat(signed.headers().get("Authorization"))
        .endsWith("23838465a9a8baa8975c0d2960e0feae9b390e4d6d2082b90690ca30161f3db5");
  }

  @Test
  void aMissingProfileDoesNotFallBackToTheMachine() throws Exception {
    environment.remove("AWS_EC2_METADATA_DISABLED");
    assertThat(send(notifier("profile: typo", Destinations.DEFAULT)).toString())
        .contains("AWS profile typo not found");
    environment.put("AWS_PROFILE", "other");
    assertThat(send(notifier("", Destinations.DEFAULT)).toString())
        .contains("AWS profile other not found");
    assertThat(aws.requests()).isEmpty();
  }
}
