package tocsin.durable;

import java.io.IOException;
import java.nio.file.Path;
import tocsin.replica.NewerVersionException;

/// A file has a format that only a later release can read. Recovery code must let this exception
/// propagate: repairing, skipping or compacting the file would lose valid data.
public final class NewerFormatException extends IOException {
  private static final long serialVersionUID = 1L;

  /// For a numbered property of the file, such as `"index version"`.
  public NewerFormatException(Path file, String property, long found, long supported) {
    this(file, new NewerVersionException(property, found, supported));
  }

  /// For a value in the file that could not be decoded.
  public NewerFormatException(Path file, NewerVersionException cause) {
    super(
        file
            + " has a newer format than this version of Tocsin supports ("
            + cause.getMessage()
            + "). The file was not changed. Run the version that wrote it, or restore a"
            + " backup",
        cause);
  }
}
