package tocsin.server.cli.check;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Finding;
import tocsin.yaml.Problems;

/// The files under some paths, by kind.
final class FileSet {
  private static final Pattern CANDIDATE = Pattern.compile(".*\\.(ya?ml|rules)");
  private static final Set<String> FOREIGN_FOLDERS = Set.of("node_modules", "vendor");

  private final Map<Path, FileKind> kinds = new TreeMap<>();
  private final Map<Path, String> texts = new HashMap<>();
  private final List<Finding> findings = new ArrayList<>();

  FileSet(List<Path> paths) {
    for (Path path : paths) {
      if (Files.isDirectory(path)) {
        walk(path);
      } else if (!Files.exists(path)) {
        throw new CommandException(path + ": no such file or folder");
      } else {
        add(path);
      }
    }
  }

  private void walk(Path folder) {
    try (Stream<Path> children = Files.list(folder)) {
      for (Path child : children.toList()) {
        String name = String.valueOf(child.getFileName());
        if (name.startsWith(".") || FOREIGN_FOLDERS.contains(name)) {
          continue;
        }
        if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
          walk(child);
        } else if (CANDIDATE.matcher(name).matches()) {
          add(child);
        }
      }
    } catch (IOException e) {
      throw new CommandException("cannot read " + folder + ": " + e.getMessage());
    }
  }

  private void add(Path named) {
    Path file = named.normalize();
    try {
      String text = ConfigFiles.text(file);
      texts.put(file, text);
      kinds.put(file, FileKind.of(file, text));
    } catch (CommandException e) {
      findings.add(
          Finding.of(
              Finding.Level.ERROR,
              new Problems.Problem(file.toString(), 0, "", String.valueOf(e.getMessage()))));
    }
  }

  /// Outer ones first, since they may include the others.
  List<Path> of(FileKind kind) {
    return kinds.keySet().stream()
        .filter(file -> kinds.get(file) == kind)
        .sorted(
            Comparator.comparingInt(Path::getNameCount)
                .thenComparing(
                    file -> !String.valueOf(file.getFileName()).startsWith("alertmanager")))
        .toList();
  }

  String text(Path file) {
    return Objects.requireNonNull(texts.get(file));
  }

  /// The files that could not be read.
  List<Finding> unreadable() {
    return findings;
  }
}
