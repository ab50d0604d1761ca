package tocsin.sns;

import java.io.IOException;
import org.jspecify.annotations.Nullable;
import tocsin.http.FileVersion;
import tocsin.http.HttpSender;
import tocsin.http.Secret;

/// Creates a signer on first use, and again when keys on disk are rotated. Thread-safe.
final class RotatingSigner {
  private final SigV4Settings settings;
  private final AwsEnvironment environment;
  private final HttpSender sender;
  private volatile @Nullable Cached cached;

  /// A signer, and the version of the files that it was built from.
  private record Cached(String version, AwsSigner signer) {}

  RotatingSigner(SigV4Settings settings, AwsEnvironment environment, HttpSender sender) {
    this.settings = settings;
    this.environment = environment;
    this.sender = sender;
  }

  AwsSigner current() throws IOException {
    String version =
        environment.version()
            + settings.secretKey().flatMap(Secret::file).map(FileVersion::of).orElse("");
    Cached current = cached;
    if (current == null || !current.version().equals(version)) {
      current = new Cached(version, new AwsSigner(settings, environment, sender));
      cached = current;
    }
    return current.signer();
  }
}
