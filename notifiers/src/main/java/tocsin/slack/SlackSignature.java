package tocsin.slack;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import tocsin.http.Secret;

/// The signature of a request from Slack.
///
/// @param timestamp the header `X-Slack-Request-Timestamp`
/// @param signature the header `X-Slack-Signature`
public record SlackSignature(String timestamp, String signature) {
  private static final Duration MAX_AGE = Duration.ofMinutes(5);
  private static final String ALGORITHM = "HmacSHA256";

  /// Whether the timestamp is within five minutes of `now`, which limits replays.
  public boolean isFresh(Instant now) {
    return timestamp.matches("\\d{1,12}")
        && Math.abs(now.getEpochSecond() - Long.parseLong(timestamp)) <= MAX_AGE.toSeconds();
  }

  /// Whether this secret signed the timestamp and the raw body.
  ///
  /// @throws IOException if the secret's file is unreadable or empty
  public boolean matches(Secret secret, byte[] body) throws IOException {
    byte[] key = secret.reveal().getBytes(UTF_8);
    if (key.length == 0) {
      throw new IOException("the signing secret is empty");
    }
    try {
      Mac mac = Mac.getInstance(ALGORITHM);
      mac.init(new SecretKeySpec(key, ALGORITHM));
      mac.update(("v0:" + timestamp + ":").getBytes(UTF_8));
      String expected = "v0=" + HexFormat.of().formatHex(mac.doFinal(body));
      return MessageDigest.isEqual(expected.getBytes(UTF_8), signature.getBytes(UTF_8));
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(ALGORITHM + " is unavailable", e);
    }
  }
}
