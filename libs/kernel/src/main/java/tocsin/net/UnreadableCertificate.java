package tocsin.net;

import java.security.cert.CertificateParsingException;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Explains why Java cannot parse a certificate. The usual cause is an empty issuer, which Go and
/// OpenSSL accept.
public final class UnreadableCertificate {
  private static final int MAX_CAUSES = 20;

  private UnreadableCertificate() {}

  /// The explanation, if such a certificate caused the failure.
  public static Optional<String> explain(Throwable failure) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .filter(CertificateParsingException.class::isInstance)
        .findFirst()
        .map(cause ->
            "a certificate cannot be read: "
                + cause.getMessage()
                + ". A self-signed certificate needs a subject: create it again with commonName in"
                + " cert-manager, or with -subj /CN=NAME in openssl");
  }
}
