package tocsin.server.cli.command;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import tocsin.files.FileErrors;
import tocsin.files.TextFiles;

/// File access for subcommands. Failures become errors that name the file.
public final class CommandFiles {
  private CommandFiles() {}

  /// Reads all of standard input.
  public static String text(InputStream in) {
    try {
      return TextFiles.decode(TextFiles.bytes(in));
    } catch (IOException e) {
      throw new CommandException("cannot read standard input: " + e.getMessage());
    }
  }

  /// Fails if any of the files does not exist.
  public static void requireFiles(List<Path> files) {
    for (Path file : files) {
      if (!Files.exists(file)) {
        throw new CommandException("path '" + file + "' does not exist, try --help");
      }
    }
  }

  /// Creates or replaces a file.
  public static void write(Path file, String text) {
    try {
      Files.writeString(file, text);
    } catch (IOException e) {
      throw new CommandException("cannot write " + file + ": " + FileErrors.reason(e));
    }
  }
}
