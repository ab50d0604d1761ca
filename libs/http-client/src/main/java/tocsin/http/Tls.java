package tocsin.http;

import java.util.List;
import java.util.Optional;

/// A client's `tls_config`. Files are reloaded when they change.
///
/// @param ca PEM certificates that replace the system's
/// @param certificate the client certificate, in PEM
/// @param key its private key, in PEM
/// @param serverName the name to verify instead of the URL's host
/// @param versions protocols such as `TLSv1.3`; empty for Java's defaults
public record Tls(
    Optional<Secret> ca,
    Optional<Secret> certificate,
    Optional<Secret> key,
    Optional<String> serverName,
    boolean insecureSkipVerify,
    List<String> versions) {
  /// The system's CAs and no client certificate.
  public static final Tls DEFAULT =
      new Tls(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), false, List.of());

  /// Copies the versions.
  public Tls {
    versions = List.copyOf(versions);
  }
}
