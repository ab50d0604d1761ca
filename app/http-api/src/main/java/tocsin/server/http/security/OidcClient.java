package tocsin.server.http.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.jwk.source.ImmutableJWKSet;
import com.nimbusds.jose.proc.BadJOSEException;
import com.nimbusds.jose.proc.JWSKeySelector;
import com.nimbusds.jose.proc.JWSVerificationKeySelector;
import com.nimbusds.jose.proc.SecurityContext;
import com.nimbusds.jwt.JWTClaimsSet;
import com.nimbusds.jwt.proc.DefaultJWTProcessor;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import com.nimbusds.openid.connect.sdk.validators.IDTokenValidator;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.web.Authentication.Oidc;
import tocsin.http.HttpSender;
import tocsin.http.Network;

/// The OpenID Connect authorization code flow with PKCE. The provider is contacted only during a
/// login, so its outage affects neither start-up nor existing sessions.
final class OidcClient {
  private static final Logger LOG = LoggerFactory.getLogger(OidcClient.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final Duration METADATA_LIFETIME = Duration.ofMinutes(5);

  private final Oidc config;
  private final URI redirectUri;
  private final Network network;
  private final ClientID clientId;
  private volatile @Nullable Provider discovered;

  private record Provider(OIDCProviderMetadata metadata, HttpSender http, Instant expires) {}

  /// A login in progress.
  ///
  /// @param next the path, query and fragment to return to
  record Attempt(String state, String nonce, String verifier, String next) {
    static Attempt returningTo(String next) {
      return new Attempt(
          new State().getValue(), new Nonce().getValue(), new CodeVerifier().getValue(), next);
    }
  }

  OidcClient(Oidc config, URI redirectUri, Network network) {
    this.config = config;
    this.redirectUri = redirectUri;
    this.network = network;
    this.clientId = new ClientID(config.clientId());
  }

  URI authorizationUrl(Attempt attempt) throws LoginException, InterruptedException {
    Scope scope = Scope.parse("openid " + String.join(" ", config.scopes()));
    return new AuthenticationRequest.Builder(ResponseType.CODE, scope, clientId, redirectUri)
        .endpointURI(provider().metadata().getAuthorizationEndpointURI())
        .state(new State(attempt.state()))
        .nonce(new Nonce(attempt.nonce()))
        .codeChallenge(new CodeVerifier(attempt.verifier()), CodeChallengeMethod.S256)
        .build()
        .toURI();
  }

  /// Exchanges an authorization code for the user's verified claims.
  UserClaims redeem(Attempt attempt, String code) throws LoginException, InterruptedException {
    Provider provider = provider();
    try {
      OIDCTokens tokens = tokens(provider, attempt, code);
      JWSKeySelector<SecurityContext> keys = keys(provider);
      Map<String, Object> claims =
          new IDTokenValidator(provider.metadata().getIssuer(), clientId, keys, null)
              .validate(tokens.getIDToken(), new Nonce(attempt.nonce()))
              .toJSONObject();
      var user = new UserClaims(claims, config);
      return user.isComplete() || provider.metadata().getUserInfoEndpointURI() == null
          ? user
          : withUserInfo(provider, tokens, keys, user);
    } catch (BadJOSEException | JOSEException e) {
      throw new LoginException(502, "the provider's ID token is invalid", e);
    } catch (IOException | ParseException | java.text.ParseException | IllegalArgumentException e) {
      throw new LoginException(502, "a request to the provider failed", e);
    }
  }

  private Provider provider() throws LoginException, InterruptedException {
    Instant now = network.rules().clock().instant();
    Provider provider = discovered;
    if (provider == null || now.isAfter(provider.expires())) {
      try {
        var http = new HttpSender(config.http(), network);
        provider = new Provider(discover(http), http, now.plus(METADATA_LIFETIME));
      } catch (IOException | ParseException | IllegalArgumentException e) {
        throw new LoginException(502, "the provider's configuration cannot be loaded", e);
      }
      discovered = provider;
    }
    return provider;
  }

  private OIDCProviderMetadata discover(HttpSender http)
      throws IOException, ParseException, InterruptedException {
    String issuer = config.issuer().replaceFirst("/$", "");
    var metadata =
        OIDCProviderMetadata.parse(
            get(http, URI.create(issuer + "/.well-known/openid-configuration")));
    if (!metadata.getIssuer().getValue().replaceFirst("/$", "").equals(issuer)) {
      throw new ParseException(
          "the provider's issuer is %s, not %s".formatted(metadata.getIssuer(), issuer));
    }
    if (metadata.getAuthorizationEndpointURI() == null || metadata.getTokenEndpointURI() == null) {
      throw new ParseException("the provider does not offer the authorization code flow");
    }
    return metadata;
  }

  private OIDCTokens tokens(Provider provider, Attempt attempt, String code)
      throws IOException, ParseException, InterruptedException {
    var grant =
        new AuthorizationCodeGrant(
            new AuthorizationCode(code), redirectUri, new CodeVerifier(attempt.verifier()));
    TokenResponse response =
        OIDCTokenResponseParser.parse(
            send(provider.http(), tokenRequest(provider.metadata(), grant).toHTTPRequest()));
    if (!response.indicatesSuccess()) {
      // The description is left out because it may repeat the client secret.
      var error = response.toErrorResponse().getErrorObject();
      throw new IOException(
          "the token endpoint responded with status %d (%s)"
              .formatted(error.getHTTPStatusCode(), error.getCode()));
    }
    OIDCTokens tokens = response.toSuccessResponse().getTokens().toOIDCTokens();
    if (tokens.getIDToken() == null) {
      throw new ParseException("the token response has no ID token");
    }
    return tokens;
  }

  private TokenRequest tokenRequest(OIDCProviderMetadata metadata, AuthorizationCodeGrant grant)
      throws IOException {
    URI endpoint = metadata.getTokenEndpointURI();
    if (config.clientSecret().isEmpty()) {
      return new TokenRequest.Builder(endpoint, clientId, grant).build();
    }
    var secret = new Secret(config.clientSecret().get().reveal());
    List<ClientAuthenticationMethod> methods = metadata.getTokenEndpointAuthMethods();
    var authentication =
        methods == null || methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
            ? new ClientSecretBasic(clientId, secret)
            : new ClientSecretPost(clientId, secret);
    return new TokenRequest.Builder(endpoint, authentication, grant).build();
  }

  /// Fetches the keys for each login, so their rotation takes effect at once.
  private static JWSKeySelector<SecurityContext> keys(Provider provider)
      throws IOException, java.text.ParseException, InterruptedException {
    JWKSet keys = JWKSet.parse(get(provider.http(), provider.metadata().getJWKSetURI()));
    return new JWSVerificationKeySelector<>(
        JWSAlgorithm.Family.SIGNATURE, new ImmutableJWKSet<>(keys));
  }

  /// Adds the claims of UserInfo. Its failure is an error only if the ID token is not enough.
  private UserClaims withUserInfo(
      Provider provider,
      OIDCTokens tokens,
      JWSKeySelector<SecurityContext> keys,
      UserClaims fromToken)
      throws LoginException, InterruptedException {
    Map<String, Object> claims;
    try {
      claims = new HashMap<>(userInfo(provider, tokens, keys));
    } catch (IOException
        | ParseException
        | java.text.ParseException
        | BadJOSEException
        | JOSEException e) {
      if (!fromToken.isSufficient() && !fromToken.hasGroupOverage()) {
        throw new LoginException(
            502, "the ID token lacks the user's name or groups, and reading UserInfo failed", e);
      }
      LOG.atWarn()
          .addKeyValue("issuer", config.issuer())
          .addKeyValue("err", e.getMessage())
          .log("Reading UserInfo failed; the login will use only the ID token");
      return fromToken;
    }
    if (!Objects.equals(claims.get("sub"), fromToken.claims().get("sub"))) {
      throw new LoginException(502, "UserInfo and the ID token have different subjects");
    }
    claims.putAll(fromToken.claims());
    return new UserClaims(claims, config);
  }

  /// The response is JSON or a signed JWT.
  private Map<String, Object> userInfo(
      Provider provider, OIDCTokens tokens, JWSKeySelector<SecurityContext> keys)
      throws IOException,
          ParseException,
          java.text.ParseException,
          BadJOSEException,
          JOSEException,
          InterruptedException {
    var request =
        new UserInfoRequest(provider.metadata().getUserInfoEndpointURI(), tokens.getAccessToken());
    HTTPResponse response = fetch(provider.http(), request.toHTTPRequest());
    if (!String.valueOf(response.getHeaderValue("Content-Type"))
        .toLowerCase(Locale.ROOT)
        .startsWith("application/jwt")) {
      return response.getBodyAsJSONObject();
    }
    var verifier = new DefaultJWTProcessor<SecurityContext>();
    verifier.setJWSKeySelector(keys);
    JWTClaimsSet claims =
        verifier.process(Objects.requireNonNullElse(response.getBody(), "").strip(), null);
    if ((claims.getIssuer() != null
            && !claims.getIssuer().equals(provider.metadata().getIssuer().getValue()))
        || (!claims.getAudience().isEmpty() && !claims.getAudience().contains(config.clientId()))) {
      throw new ParseException("UserInfo is from another issuer or for another client");
    }
    return claims.toJSONObject();
  }

  private static String get(HttpSender http, URI url) throws IOException, InterruptedException {
    return fetch(http, new HTTPRequest(HTTPRequest.Method.GET, url)).getBody();
  }

  private static HTTPResponse fetch(HttpSender http, HTTPRequest request)
      throws IOException, InterruptedException {
    HTTPResponse response = send(http, request);
    if (!response.indicatesSuccess()) {
      throw new IOException(
          request.getURI() + " responded with status " + response.getStatusCode());
    }
    return response;
  }

  /// Uses Tocsin's client, so that `http_config` and the destination rules apply.
  private static HTTPResponse send(HttpSender http, HTTPRequest request)
      throws IOException, InterruptedException {
    var headers = new HashMap<>(Map.of("Accept", "application/json"));
    request.getHeaderMap().forEach((name, values) -> headers.put(name, values.getFirst()));
    byte[] body = Objects.requireNonNullElse(request.getBody(), "").getBytes(UTF_8);
    HttpSender.Whole received =
        http.whole(
            new HttpSender.Request(
                request.getMethod().name(), request.getURI(), body, headers, TIMEOUT));
    var response = new HTTPResponse(received.status());
    response.setHeader("Content-Type", received.contentType());
    response.setBody(new String(received.body(), UTF_8));
    return response;
  }
}
