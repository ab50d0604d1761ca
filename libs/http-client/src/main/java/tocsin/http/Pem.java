package tocsin.http;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import tocsin.yaml.Fields;

/// Certificates or a key for a TLS client or server: inline, in a file, or absent. A file is read
/// on each use, so it can be replaced.
public record Pem(Optional<String> text, Optional<Path> file) {
  private static final int MAX_BYTES = 16 << 20;

  /// Reads PEM from `key` or `key_file`.
  ///
  /// @param base the file against which relative paths are resolved
  public static Pem of(Fields fields, String key, Path base) {
    Optional<String> text = fields.text(key).filter(value -> !value.isEmpty());
    Optional<Path> file =
        fields.text(key + "_file").filter(value -> !value.isEmpty()).map(base::resolveSibling);
    if (text.isPresent() && file.isPresent()) {
      fields.problem(key, "at most one of " + key + " and " + key + "_file may be set");
    }
    return new Pem(text, file);
  }

  /// The PEM that a client's `tls_config` refers to.
  static Pem of(Secret source) throws IOException {
    return new Pem(
        source.file().isPresent() ? Optional.empty() : Optional.of(source.reveal()), source.file());
  }

  /// Whether PEM text or a file is configured.
  public boolean isPresent() {
    return text.isPresent() || file.isPresent();
  }

  /// The PEM; empty when absent.
  ///
  /// @throws GeneralSecurityException when its file cannot be read
  public String read() throws GeneralSecurityException {
    if (file.isEmpty()) {
      return text.orElse("");
    }
    try {
      // The blocks are ASCII, whatever the encoding of the file and of its comments.
      return new String(CredentialFiles.read(file.get(), MAX_BYTES), StandardCharsets.US_ASCII)
          .replaceAll("[\\x00\\ufffd]", "");
    } catch (IOException e) {
      throw new GeneralSecurityException("cannot read " + e.getMessage(), e);
    }
  }

  /// The first private key in it.
  ///
  /// @throws GeneralSecurityException when it has no usable key
  public PrivateKey privateKey() throws GeneralSecurityException {
    return PrivateKeys.of(read());
  }

  /// A value that changes when the file is replaced.
  public String version() {
    return file.map(FileVersion::of).orElse("");
  }

  /// The certificates in it.
  ///
  /// @throws GeneralSecurityException when there is a PEM and no certificate in it
  public List<X509Certificate> certificates() throws GeneralSecurityException {
    List<X509Certificate> certificates = TlsContexts.certificates(read());
    if (isPresent() && certificates.isEmpty()) {
      throw new GeneralSecurityException("no certificate in PEM");
    }
    return certificates;
  }
}
