package tocsin.sns;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import software.amazon.awssdk.auth.credentials.AnonymousCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.auth.credentials.ContainerCredentialsProvider;
import software.amazon.awssdk.auth.credentials.InstanceProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.client.builder.AwsClientBuilder;
import software.amazon.awssdk.awscore.client.builder.AwsSyncClientBuilder;
import software.amazon.awssdk.awscore.defaultsmode.DefaultsMode;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.profiles.Profile;
import software.amazon.awssdk.profiles.ProfileFile;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.sso.SsoClient;
import software.amazon.awssdk.services.sso.auth.SsoCredentialsProvider;
import software.amazon.awssdk.services.sso.model.GetRoleCredentialsRequest;
import software.amazon.awssdk.services.ssooidc.SsoOidcClient;
import software.amazon.awssdk.services.ssooidc.SsoOidcTokenProvider;
import software.amazon.awssdk.services.sts.StsClient;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleCredentialsProvider;
import software.amazon.awssdk.services.sts.auth.StsAssumeRoleWithWebIdentityCredentialsProvider;
import software.amazon.awssdk.services.sts.model.AssumeRoleWithWebIdentityRequest;
import software.amazon.awssdk.services.sts.model.Tag;
import tocsin.http.HttpSender;
import tocsin.http.Secret;
import tocsin.http.UnsendableException;

/// Selects one of the AWS SDK's credential providers, in the order of AWS's own tools.
///
/// The SDK's default chain would call STS and SSO with its own HTTP client, without the receiver's
/// proxy, CA and destination rules. Only the container and instance endpoints are called directly:
/// they are link-local, and only the AWS environment chooses their address.
final class AwsCredentialChain {
  private static final String SESSION_NAME = "tocsin";
  private static final String DEFAULT_PROFILE = "default";

  private final SigV4Settings settings;
  private final AwsEnvironment environment;
  private final AwsHttpClient http;
  private final ProfileFile profiles;
  private final String profileName;
  private final String region;

  AwsCredentialChain(SigV4Settings settings, AwsEnvironment environment, HttpSender sender)
      throws IOException {
    this.settings = settings;
    this.environment = environment;
    this.http = new AwsHttpClient(sender);
    this.profiles =
        ProfileFile.aggregator()
            .addFile(read(environment.credentialsFile(), ProfileFile.Type.CREDENTIALS))
            .addFile(read(environment.configFile(), ProfileFile.Type.CONFIGURATION))
            .build();
    this.profileName =
        nonEmpty(settings.profile())
            .or(() -> environment.variable("AWS_PROFILE"))
            .orElse(DEFAULT_PROFILE);
    this.region =
        nonEmpty(settings.region())
            .or(() -> environment.variable("AWS_REGION"))
            .or(() -> environment.variable("AWS_DEFAULT_REGION"))
            .or(() -> profiles.profile(profileName).flatMap(profile -> profile.property("region")))
            .orElseThrow(() ->
                new UnsendableException(
                    "region not configured in sigv4.region or in default" + " credentials chain"));
  }

  private static ProfileFile read(Path file, ProfileFile.Type type) throws IOException {
    String text = Files.isReadable(file) ? Secret.in(file).reveal() : "";
    return ProfileFile.builder()
        .content(new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)))
        .type(type)
        .build();
  }

  private static Optional<String> nonEmpty(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  String region() {
    return region;
  }

  /// A provider that caches temporary credentials and refreshes them before they expire.
  AwsCredentialsProvider provider() throws IOException {
    return settings.roleArn().isEmpty()
        ? source()
        : assumeRole(
            source(),
            settings.roleArn(),
            nonEmpty(settings.externalId()),
            nonEmpty(settings.sessionName()).orElse(SESSION_NAME),
            settings.tags());
  }

  private AwsCredentialsProvider source() throws IOException {
    if (settings.secretKey().isPresent()) {
      return StaticCredentialsProvider.create(
          AwsBasicCredentials.create(settings.accessKey(), settings.secretKey().get().reveal()));
    }
    if (settings.profile().isEmpty()) {
      if (environment.variable("AWS_ACCESS_KEY_ID").isPresent()) {
        return fromEnvironment();
      }
      Optional<String> tokenFile = environment.variable("AWS_WEB_IDENTITY_TOKEN_FILE");
      if (tokenFile.isPresent()) {
        return webIdentity(
            tokenFile.get(),
            required("AWS_ROLE_ARN"),
            environment.variable("AWS_ROLE_SESSION_NAME").orElse(SESSION_NAME));
      }
    }
    Optional<Profile> profile = profiles.profile(profileName);
    // The machine's role may have other rights than the profile that was meant.
    if (profile.isEmpty() && !profileName.equals(DEFAULT_PROFILE)) {
      throw new UnsendableException(
          "AWS profile %s not found in %s or %s"
              .formatted(profileName, environment.credentialsFile(), environment.configFile()));
    }
    return profile.isPresent() ? fromProfile(profile.get(), new HashSet<>()) : fromPlatform();
  }

  private AwsCredentialsProvider fromEnvironment() throws UnsendableException {
    return keys(
        required("AWS_ACCESS_KEY_ID"),
        required("AWS_SECRET_ACCESS_KEY"),
        environment.variable("AWS_SESSION_TOKEN"));
  }

  private static AwsCredentialsProvider keys(String id, String secret, Optional<String> token) {
    return StaticCredentialsProvider.create(
        token.isPresent()
            ? AwsSessionCredentials.create(id, secret, token.get())
            : AwsBasicCredentials.create(id, secret));
  }

  private AwsCredentialsProvider fromProfile(Profile profile, Set<String> visited)
      throws UnsendableException {
    if (!visited.add(profile.name())) {
      throw new UnsendableException(
          "source_profile of AWS profile " + profile.name() + " forms a cycle");
    }
    Optional<String> role = profile.property("role_arn");
    if (role.isPresent()) {
      String session = profile.property("role_session_name").orElse(SESSION_NAME);
      Optional<String> tokenFile = profile.property("web_identity_token_file");
      return tokenFile.isPresent()
          ? webIdentity(tokenFile.get(), role.get(), session)
          : assumeRole(
              roleSource(profile, visited),
              role.get(),
              profile.property("external_id"),
              session,
              Map.of());
    }
    if (profile.property("aws_access_key_id").isPresent()) {
      return profileKeys(profile);
    }
    if (profile.property("sso_account_id").isPresent()) {
      return singleSignOn(profile);
    }
    if (profile.property("credential_process").isPresent()) {
      return ProfileCredentialsProvider.builder()
          .profileFile(profiles)
          .profileName(profile.name())
          .build();
    }
    return fromPlatform();
  }

  private static AwsCredentialsProvider profileKeys(Profile profile) throws UnsendableException {
    return keys(
        required(profile, "aws_access_key_id"),
        required(profile, "aws_secret_access_key"),
        profile.property("aws_session_token"));
  }

  private AwsCredentialsProvider roleSource(Profile profile, Set<String> visited)
      throws UnsendableException {
    Optional<String> source = profile.property("credential_source");
    if (source.isPresent()) {
      return switch (source.get()) {
        case "Environment" -> fromEnvironment();
        case "EcsContainer" -> ContainerCredentialsProvider.builder().build();
        case "Ec2InstanceMetadata" -> fromInstance();
        default -> throw new UnsendableException("unknown credential_source " + source.get());
      };
    }
    String name = profile.property("source_profile").orElse(profile.name());
    return name.equals(profile.name())
        ? profileKeys(profile)
        : fromProfile(
            profiles
                .profile(name)
                .orElseThrow(() -> new UnsendableException("AWS profile " + name + " not found")),
            visited);
  }

  private AwsCredentialsProvider fromPlatform() throws UnsendableException {
    boolean container =
        environment
            .variable("AWS_CONTAINER_CREDENTIALS_RELATIVE_URI")
            .or(() -> environment.variable("AWS_CONTAINER_CREDENTIALS_FULL_URI"))
            .isPresent();
    return container ? ContainerCredentialsProvider.builder().build() : fromInstance();
  }

  private AwsCredentialsProvider fromInstance() throws UnsendableException {
    if (environment.variable("AWS_EC2_METADATA_DISABLED").orElse("").equalsIgnoreCase("true")) {
      throw new UnsendableException(
          "no AWS credentials in sigv4, the environment or a profile, and instance"
              + " metadata is disabled");
    }
    return InstanceProfileCredentialsProvider.builder()
        .profileFile(profiles)
        .profileName(profileName)
        .build();
  }

  private AwsCredentialsProvider assumeRole(
      AwsCredentialsProvider source,
      String role,
      Optional<String> externalId,
      String session,
      Map<String, String> tags) {
    List<Tag> sessionTags =
        tags.entrySet().stream()
            .map(tag -> Tag.builder().key(tag.getKey()).value(tag.getValue()).build())
            .toList();
    return StsAssumeRoleCredentialsProvider.builder()
        .stsClient(sts(source))
        .refreshRequest(request ->
            request
                .roleArn(role)
                .roleSessionName(session)
                .externalId(externalId.orElse(null))
                .tags(tags.isEmpty() ? null : sessionTags))
        .build();
  }

  /// Reads the token for each refresh, because Kubernetes rotates it.
  private AwsCredentialsProvider webIdentity(String tokenFile, String role, String session) {
    return StsAssumeRoleWithWebIdentityCredentialsProvider.builder()
        .stsClient(sts(AnonymousCredentialsProvider.create()))
        .refreshRequest(() ->
            AssumeRoleWithWebIdentityRequest.builder()
                .roleArn(role)
                .roleSessionName(session)
                .webIdentityToken(readToken(tokenFile))
                .build())
        .build();
  }

  private static String readToken(String file) {
    try {
      return Secret.in(Path.of(file)).reveal();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Uses the token that `aws sso login` cached under the session name or the start URL.
  private AwsCredentialsProvider singleSignOn(Profile profile) throws UnsendableException {
    Optional<String> session = profile.property("sso_session");
    Profile portal =
        session.flatMap(name -> profiles.getSection("sso-session", name)).orElse(profile);
    String ssoRegion = required(portal, "sso_region");
    String account = required(profile, "sso_account_id");
    String role = required(profile, "sso_role_name");
    var tokens =
        SsoOidcTokenProvider.builder()
            .sessionName(session.orElse(required(portal, "sso_start_url")))
            .ssoOidcClient(configure(SsoOidcClient.builder(), "SSO_OIDC", ssoRegion).build())
            .build();
    SsoCredentialsProvider.Builder builder = SsoCredentialsProvider.builder();
    return builder
        .ssoClient(configure(SsoClient.builder(), "SSO", ssoRegion).build())
        .refreshRequest(() ->
            GetRoleCredentialsRequest.builder()
                .accountId(account)
                .roleName(role)
                .accessToken(tokens.resolveToken().token())
                .build())
        .build();
  }

  private StsClient sts(AwsCredentialsProvider credentials) {
    var builder = configure(StsClient.builder(), "STS", region).credentialsProvider(credentials);
    // The SDK refuses FIPS together with a custom endpoint.
    return settings.fips() && endpoint("STS").isEmpty()
        ? builder.fipsEnabled(true).build()
        : builder.build();
  }

  /// The SDK does not retry, because the outbox does.
  private <B extends AwsClientBuilder<B, C> & AwsSyncClientBuilder<B, C>, C> B configure(
      B builder, String service, String serviceRegion) {
    endpoint(service).ifPresent(builder::endpointOverride);
    return builder
        .httpClient(http)
        .region(Region.of(serviceRegion))
        .defaultsMode(DefaultsMode.STANDARD)
        .credentialsProvider(AnonymousCredentialsProvider.create())
        .overrideConfiguration(options ->
            options
                .defaultProfileFile(profiles)
                .defaultProfileName(profileName)
                .retryStrategy(AwsRetryStrategy.doNotRetry()));
  }

  private Optional<URI> endpoint(String service) {
    return environment
        .variable("AWS_ENDPOINT_URL_" + service)
        .or(() -> environment.variable("AWS_ENDPOINT_URL"))
        .map(URI::create);
  }

  private String required(String variable) throws UnsendableException {
    return environment
        .variable(variable)
        .orElseThrow(() -> new UnsendableException(variable + " is not set"));
  }

  private static String required(Profile profile, String key) throws UnsendableException {
    return profile
        .property(key)
        .orElseThrow(
            () -> new UnsendableException("AWS profile " + profile.name() + " has no " + key));
  }
}
