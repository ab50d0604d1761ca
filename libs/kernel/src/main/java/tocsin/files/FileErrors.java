package tocsin.files;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.util.Objects;

/// Says in words why a file could not be used. For the commonest causes, Java gives only the path.
public final class FileErrors {
  private FileErrors() {}

  /// The cause, for a message that already names the file.
  public static String reason(IOException e) {
    return switch (e) {
      case NoSuchFileException _ -> "no such file or directory";
      case AccessDeniedException _ -> "permission denied";
      case FileAlreadyExistsException _ -> "file exists";
      case FileSystemException other ->
          Objects.requireNonNullElse(other.getReason(), other.getClass().getSimpleName());
      default -> String.valueOf(e.getMessage());
    };
  }

  /// The paths, if the failure has any, and the cause.
  public static String describe(IOException e) {
    return e instanceof FileSystemException failed && failed.getReason() == null
        ? e.getMessage() + ": " + reason(e)
        : String.valueOf(e.getMessage());
  }
}
