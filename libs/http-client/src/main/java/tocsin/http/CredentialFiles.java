package tocsin.http;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads secret and PEM files. Unlike configuration files, they are never stored in a snapshot.
final class CredentialFiles {
  private CredentialFiles() {}

  static byte[] read(Path file, int maxBytes) throws IOException {
    byte[] bytes;
    try (InputStream in = Files.newInputStream(file)) {
      bytes = in.readNBytes(maxBytes + 1);
    }
    if (bytes.length > maxBytes) {
      throw new IOException(file + " has more than " + maxBytes + " bytes");
    }
    return bytes;
  }
}
