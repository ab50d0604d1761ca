package tocsin.integration;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.hash.Hashing;

/// Hashes text.
public final class Sha256 {
  private Sha256() {}

  /// The hash of a text's UTF-8 bytes, in hexadecimal.
  public static String hex(String text) {
    return Hashing.sha256().hashString(text, UTF_8).toString();
  }
}
