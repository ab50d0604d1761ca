package tocsin.http;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tocsin.files.FileErrors;
import tocsin.files.TextFiles;

/// An inline or file-based secret. A file is read on each use, so it can be rotated without a
/// reload.
public final class Secret {
  private static final int MAX_BYTES = 1 << 20;

  private final String text;
  private final @Nullable Path file;

  private Secret(String text, @Nullable Path file) {
    this.text = text;
    this.file = file;
  }

  /// An inline secret.
  public static Secret of(String text) {
    return new Secret(text, null);
  }

  /// A secret in a file. A byte order mark and surrounding white space are removed.
  public static Secret in(Path file) {
    return new Secret("", file);
  }

  /// The secret.
  ///
  /// @throws RedactedException when its file cannot be read
  public String reveal() throws IOException {
    if (file == null) {
      return text;
    }
    try {
      return TextFiles.decode(CredentialFiles.read(file, MAX_BYTES)).strip();
    } catch (IOException e) {
      throw new RedactedException(
          "cannot read the secret file " + file + ": " + FileErrors.reason(e), e);
    }
  }

  /// The secret's file; empty for an inline secret.
  public Optional<Path> file() {
    return Optional.ofNullable(file);
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof Secret secret
        && text.equals(secret.text)
        && Objects.equals(file, secret.file);
  }

  @Override
  public int hashCode() {
    return Objects.hash(text, file);
  }

  @Override
  public String toString() {
    return "<secret>";
  }
}
