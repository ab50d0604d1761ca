package tocsin.config.web;

import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLContext;
import tocsin.yaml.Fields;

/// Translates Go's TLS names to Java's. Unsupported and insecure choices are errors, so that no
/// setting is silently ignored.
final class TlsNames {
  private static final List<String> VERSIONS = List.of("TLS10", "TLS11", "TLS12", "TLS13");
  private static final List<String> PROTOCOLS = List.of("TLSv1.2", "TLSv1.3");
  private static final int MIN_VERSION = VERSIONS.indexOf("TLS12");
  private static final Set<String> TLS13_SUITES =
      Set.of("TLS_AES_128_GCM_SHA256", "TLS_AES_256_GCM_SHA384", "TLS_CHACHA20_POLY1305_SHA256");
  private static final Map<String, String> GROUPS =
      Map.of(
          "CurveP256", "secp256r1",
          "CurveP384", "secp384r1",
          "CurveP521", "secp521r1",
          "X25519", "x25519");

  private TlsNames() {}

  /// The protocols from `min_version` to `max_version`.
  static List<String> protocols(Fields fields) {
    int min = version(fields, "min_version", "TLS12");
    int max = version(fields, "max_version", "TLS13");
    if (max < MIN_VERSION) {
      fields.problem(
          "max_version", "TLS 1.0 and 1.1 are insecure and not supported: expected TLS12 or TLS13");
      return PROTOCOLS;
    }
    if (min > max) {
      fields.problem("min_version", "is above max_version");
      return PROTOCOLS;
    }
    return PROTOCOLS.subList(Math.max(min - MIN_VERSION, 0), max - MIN_VERSION + 1);
  }

  private static int version(Fields fields, String key, String otherwise) {
    String word = fields.text(key).filter(text -> !text.isEmpty()).orElse(otherwise);
    int version = VERSIONS.indexOf(word);
    if (version < 0) {
      fields.problem(key, "unknown TLS version \"" + word + "\": expected one of " + VERSIONS);
      return VERSIONS.indexOf(otherwise);
    }
    return version;
  }

  /// The cipher suites; empty for the defaults. As in Go, the setting applies only to TLS 1.2.
  static List<String> ciphers(Fields fields, List<String> protocols) {
    List<String> named = fields.texts("cipher_suites");
    if (named.isEmpty()) {
      return List.of();
    }
    List<String> offered = supportedSuites();
    var ciphers = new ArrayList<String>();
    for (String name : named) {
      if (!name.startsWith("TLS_")) {
        fields.problem("cipher_suites", "unknown cipher: " + name);
      } else if (name.startsWith("TLS_RSA_")) {
        fields.problem("cipher_suites", "cipher " + name + " is not supported: no forward secrecy");
      } else if (!offered.contains(name)) {
        fields.problem("cipher_suites", "cipher " + name + " is not supported by this JDK");
      } else if (!TLS13_SUITES.contains(name)) {
        ciphers.add(name);
      }
    }
    boolean tls13 = protocols.contains("TLSv1.3");
    if (ciphers.isEmpty() && !tls13) {
      fields.problem("cipher_suites", "max_version is TLS12, but no TLS 1.2 suite is listed");
    }
    if (tls13) {
      offered.stream().filter(TLS13_SUITES::contains).forEach(ciphers::add);
    }
    return ciphers;
  }

  private static List<String> supportedSuites() {
    try {
      return Arrays.asList(SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites());
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("TLS is not available", e);
    }
  }

  /// The key agreement groups; empty for the defaults.
  static List<String> groups(Fields fields) {
    var groups = new ArrayList<String>();
    for (String name : fields.texts("curve_preferences")) {
      String group = GROUPS.get(name);
      if (group == null) {
        fields.problem(
            "curve_preferences",
            "curve "
                + name
                + " is not supported: expected CurveP256, CurveP384, CurveP521 or"
                + " X25519");
      } else {
        groups.add(group);
      }
    }
    return groups;
  }
}
