package tocsin.http;

import java.security.Security;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Lets a `tls_config` ask for TLS 1.0 or 1.1, which Java forbids for the whole process. Every
/// connection that does not name them stays at TLS 1.2 or later.
public final class LegacyTls {
  private static final String DISABLED = "jdk.tls.disabledAlgorithms";
  private static final Set<String> LEGACY = Set.of("TLSv1", "TLSv1.1");
  private static final List<String> DEFAULT_PROTOCOLS =
      List.of("jdk.tls.client.protocols", "jdk.tls.server.protocols");

  private LegacyTls() {}

  /// Must be called before the first use of TLS, when Java reads these properties. It changes
  /// nothing if the operator has supplied security properties or default protocols.
  public static void allowOnRequest() {
    if (System.getProperty("java.security.properties") != null
        || DEFAULT_PROTOCOLS.stream().anyMatch(name -> System.getProperty(name) != null)) {
      return;
    }
    String disabled = Security.getProperty(DISABLED);
    if (disabled == null) {
      return;
    }
    DEFAULT_PROTOCOLS.forEach(name -> System.setProperty(name, "TLSv1.3,TLSv1.2"));
    Security.setProperty(
        DISABLED,
        Arrays.stream(disabled.split(",", -1))
            .map(String::strip)
            .filter(algorithm -> !LEGACY.contains(algorithm))
            .collect(Collectors.joining(", ")));
  }
}
