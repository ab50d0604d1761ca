package tocsin.files;

import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/// File patterns with the syntax of Go's `filepath.Glob`: `*`, `?` and `[…]` match within one name,
/// a caret negates, and braces are literal.
public final class Globs {
  /// The maximum number of files that one pattern may match.
  public static final int MOST = 10_000;

  private Globs() {}

  /// Returns the matching regular files, sorted by name. The result may be empty.
  ///
  /// @param folder the base of relative patterns
  /// @throws IOException for an unreadable directory, an invalid pattern or too many files
  public static List<Path> matching(String glob, Path folder) throws IOException {
    return FileSnapshot.matching(glob, folder, () -> matching(glob, folder, MOST));
  }

  /// Whether a pattern would match a file, which need not exist.
  public static boolean matches(String glob, String file) {
    return matcher(Path.of(glob).normalize().toString()).matches(Path.of(file).normalize());
  }

  private static PathMatcher matcher(String glob) {
    String pattern = glob.replace("{", "\\{").replace("}", "\\}").replace("[^", "[!");
    return FileSystems.getDefault().getPathMatcher("glob:" + pattern);
  }

  static List<Path> matching(String glob, Path folder, int most) throws IOException {
    List<Path> found = List.of(glob.startsWith("/") ? Path.of("/") : folder);
    try {
      for (String name : glob.split("/", -1)) {
        found = name.isEmpty() ? found : step(found, name, most);
      }
    } catch (PatternSyntaxException _) {
      throw new IOException("syntax error in pattern");
    }
    return found.stream().filter(Files::isRegularFile).toList();
  }

  private static List<Path> step(List<Path> folders, String name, int most) throws IOException {
    var next = new ArrayList<Path>();
    boolean isPlain = name.chars().noneMatch(c -> "*?[\\".indexOf(c) >= 0);
    for (Path folder : folders) {
      if (isPlain) {
        Path path = folder.resolve(name);
        if (Files.exists(path)) {
          next.add(path);
        }
      } else if (Files.isDirectory(folder)) {
        next.addAll(listed(folder, name));
      }
      if (next.size() > most) {
        throw new IOException("names more than " + most + " files");
      }
    }
    return next;
  }

  private static List<Path> listed(Path folder, String name) throws IOException {
    PathMatcher matcher = matcher(name);
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.filter(entry -> matcher.matches(entry.getFileName())).sorted().toList();
    } catch (IOException e) {
      throw new IOException(folder + " cannot be listed: " + e, e);
    }
  }
}
