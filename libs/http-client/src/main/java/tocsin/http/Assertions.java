package tocsin.http;

import com.nimbusds.jose.JOSEException;
import com.nimbusds.jose.JOSEObjectType;
import com.nimbusds.jose.JWSAlgorithm;
import com.nimbusds.jose.JWSHeader;
import com.nimbusds.jose.JWSObject;
import com.nimbusds.jose.Payload;
import com.nimbusds.jose.crypto.RSASSASigner;
import com.nimbusds.jose.crypto.opts.AllowWeakRSAKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import tocsin.http.OAuth2Settings.Grant.SignedAssertion;

/// Signs assertions for the `jwt-bearer` grant (RFC 7523).
final class Assertions {
  private static final long LIFE_SECONDS = 3600;

  private Assertions() {}

  static String signed(SignedAssertion grant, OAuth2Settings settings, Instant now)
      throws IOException {
    JWSHeader header =
        new JWSHeader.Builder(JWSAlgorithm.parse(grant.algorithm()))
            .type(JOSEObjectType.JWT)
            .keyID(grant.keyId().orElse(null))
            .build();
    Map<String, Object> claims = new TreeMap<>(grant.claims());
    claims.put("iss", grant.issuer());
    claims.put("sub", settings.clientId());
    claims.put("aud", grant.audience().orElse(settings.tokenUrl().toString()));
    claims.put("iat", now.getEpochSecond());
    claims.put("exp", now.getEpochSecond() + LIFE_SECONDS);
    claims.put("jti", id(settings.clientId(), now));
    if (!settings.scopes().isEmpty()) {
      claims.put("scope", String.join(" ", settings.scopes()));
    }
    try {
      var assertion = new JWSObject(header, new Payload(claims));
      // The authorization server decides which keys are long enough.
      assertion.sign(
          new RSASSASigner(
              PrivateKeys.of(grant.key().reveal()), Set.of(AllowWeakRSAKey.getInstance())));
      return assertion.serialize();
    } catch (GeneralSecurityException | JOSEException | IllegalArgumentException e) {
      throw new RedactedException("oauth2: client_certificate_key cannot sign", e);
    }
  }

  /// A JWT ID that is unique for a client and an instant.
  private static String id(String client, Instant now) {
    return UUID.nameUUIDFromBytes((client + " " + now).getBytes(StandardCharsets.UTF_8)).toString();
  }
}
