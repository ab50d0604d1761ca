package tocsin.http;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The CA certificates in the system's PEM files: one bundle, and every file of some directories.
/// As for OpenSSL and Go, `SSL_CERT_FILE` and `SSL_CERT_DIR` replace the usual places.
final class SystemCertificates {
  private static final Logger LOG = LoggerFactory.getLogger(SystemCertificates.class);

  /// The bundles of Debian, Red Hat, SUSE and Alpine.
  private static final List<String> BUNDLES =
      List.of(
          "/etc/ssl/certs/ca-certificates.crt",
          "/etc/pki/tls/certs/ca-bundle.crt",
          "/etc/pki/ca-trust/extracted/pem/tls-ca-bundle.pem",
          "/etc/ssl/ca-bundle.pem",
          "/etc/ssl/cert.pem");

  private static final String DIRECTORIES = "/etc/ssl/certs:/etc/pki/tls/certs";

  /// Parsing takes too long to repeat for each connection.
  private static final AtomicReference<@Nullable Parsed> LAST = new AtomicReference<>();

  private record Parsed(List<String> versions, Set<X509Certificate> certificates) {}

  private SystemCertificates() {}

  /// The current certificates. Files are read again when one has changed.
  static Set<X509Certificate> of(Map<String, String> environment) {
    List<Path> files = files(environment);
    List<String> versions = files.stream().map(file -> file + FileVersion.of(file)).toList();
    Parsed parsed = LAST.get();
    if (parsed == null || !parsed.versions().equals(versions)) {
      var certificates = new LinkedHashSet<X509Certificate>();
      files.forEach(file -> certificates.addAll(read(file)));
      parsed = new Parsed(versions, Set.copyOf(certificates));
      LAST.set(parsed);
    }
    return parsed.certificates();
  }

  private static List<Path> files(Map<String, String> environment) {
    var files = new ArrayList<Path>();
    variable(environment, "SSL_CERT_FILE")
        .map(Path::of)
        .or(() -> BUNDLES.stream().map(Path::of).filter(Files::isReadable).findFirst())
        .ifPresent(files::add);
    Arrays.stream(variable(environment, "SSL_CERT_DIR").orElse(DIRECTORIES).split(":", -1))
        .filter(name -> !name.isEmpty())
        .map(Path::of)
        .filter(Files::isDirectory)
        .forEach(directory -> files.addAll(list(directory)));
    return files;
  }

  private static Optional<String> variable(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  private static List<Path> list(Path directory) {
    try (Stream<Path> entries = Files.list(directory)) {
      return entries.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("directory", directory)
          .addKeyValue("err", e)
          .log("Cannot list CA certificates; they will not be trusted");
      return List.of();
    }
  }

  private static List<X509Certificate> read(Path file) {
    try {
      return TlsContexts.authorities(new Pem(Optional.empty(), Optional.of(file)).read());
    } catch (GeneralSecurityException e) {
      LOG.atWarn()
          .addKeyValue("file", file)
          .addKeyValue("err", e.getMessage())
          .log("Cannot read CA certificates; they will not be trusted");
      return List.of();
    }
  }
}
