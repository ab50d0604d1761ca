package tocsin.twilio;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.URI;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tocsin.http.Secret;

/// The signature of a request from Twilio.
///
/// @param header the value of `X-Twilio-Signature`
/// @param form the decoded fields
record TwilioSignature(String header, List<Map.Entry<String, String>> form) {
  private static final String ALGORITHM = "HmacSHA1";

  /// Whether a token signed the form for a URL. Twilio signs some with their port, and some
  /// without.
  ///
  /// @throws IOException if the token's file is unreadable or empty
  boolean matches(Secret token, URI url) throws IOException {
    byte[] key = token.reveal().getBytes(UTF_8);
    if (key.length == 0) {
      throw new IOException("the auth token is empty");
    }
    String fields =
        form.stream()
            .sorted(
                Map.Entry.<String, String>comparingByKey()
                    .thenComparing(Map.Entry.comparingByValue()))
            .map(field -> field.getKey() + field.getValue())
            .collect(Collectors.joining());
    int port = url.getPort() >= 0 ? url.getPort() : "https".equals(url.getScheme()) ? 443 : 80;
    String host = url.getScheme() + "://" + url.getHost();
    String rest =
        url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery()) + fields;
    return signs(key, host + rest) || signs(key, host + ":" + port + rest);
  }

  private boolean signs(byte[] key, String text) {
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      return MessageDigest.isEqual(
          Base64.getEncoder().encode(mac.doFinal(text.getBytes(UTF_8))), header.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(ALGORITHM + " is unavailable", e);
    }
  }
}
