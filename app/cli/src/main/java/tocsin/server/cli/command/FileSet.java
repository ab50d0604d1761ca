package tocsin.server.cli.command;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tocsin.files.FileErrors;
import tocsin.files.Globs;
import tocsin.yaml.Problems;

/// The files under some paths, by kind.
public final class FileSet {
  private static final Pattern CANDIDATE = Pattern.compile("(?is).*\\.(ya?ml|rules)");
  private static final Set<String> FOREIGN_FOLDERS = Set.of("node_modules", "vendor");

  private final List<String> excluded;
  private final Map<Path, FileKind> kinds = new TreeMap<>();
  private final Map<Path, String> texts = new HashMap<>();
  private final List<Finding> findings = new ArrayList<>();

  /// Real paths, so that a link neither doubles a file nor leads in a circle.
  private final Set<Path> seen = new HashSet<>();

  /// @param excluded patterns of what a search of a folder leaves out: a name, or the end of a path
  public FileSet(List<Path> paths, List<String> excluded) {
    this.excluded = excluded;
    for (Path path : paths) {
      if (!Files.exists(path)) {
        throw new CommandException(path + ": no such file or folder");
      }
      if (!Files.isDirectory(path) && isNew(path)) {
        add(path, true);
      }
    }
    var open = new ArrayDeque<>(paths.stream().filter(Files::isDirectory).toList());
    while (!open.isEmpty()) {
      Path path = open.removeFirst();
      if (Files.isDirectory(path)) {
        // Links come last, so that a file is known by its own path.
        for (Path child : children(path, paths.contains(path))) {
          if (Files.isSymbolicLink(child)) {
            open.addLast(child);
          } else {
            open.addFirst(child);
          }
        }
      } else if (CANDIDATE.matcher(path.toString()).matches() && isNew(path)) {
        add(path, false);
      }
    }
  }

  private List<Path> children(Path folder, boolean isNamed) {
    if (!isNew(folder)) {
      return List.of();
    }
    try (Stream<Path> children = Files.list(folder)) {
      return children.filter(child -> !isLeftOut(child)).sorted().toList();
    } catch (IOException e) {
      if (isNamed) {
        throw new CommandException("cannot read " + folder + ": " + FileErrors.reason(e));
      }
      return List.of();
    }
  }

  private boolean isLeftOut(Path path) {
    String name = String.valueOf(path.getFileName());
    return name.startsWith(".")
        || FOREIGN_FOLDERS.contains(name)
        || excluded.stream().anyMatch(pattern -> endsLike(path.normalize(), pattern));
  }

  private static boolean endsLike(Path path, String pattern) {
    try {
      int names = path.getNameCount();
      return Globs.matches(pattern, path.toString())
          || IntStream.range(0, names)
              .anyMatch(first -> Globs.matches(pattern, path.subpath(first, names).toString()));
    } catch (IllegalArgumentException _) {
      throw new CommandException("--exclude: " + pattern + " is no valid pattern");
    }
  }

  private boolean isNew(Path path) {
    try {
      return seen.add(path.toRealPath());
    } catch (IOException _) {
      // A broken link. Reading it will fail.
      return true;
    }
  }

  private void add(Path path, boolean isNamed) {
    Path file = path.normalize();
    if (!isNamed && !Files.isRegularFile(file)) {
      kinds.put(file, FileKind.OTHER);
      return;
    }
    try {
      String text = ConfigFiles.text(file);
      texts.put(file, text);
      kinds.put(file, FileKind.of(file, text, isNamed));
    } catch (CommandException e) {
      if (isNamed) {
        findings.add(
            Finding.of(
                Finding.Level.ERROR,
                new Problems.Problem(file.toString(), 0, "", String.valueOf(e.getMessage()))));
      } else {
        kinds.put(file, FileKind.OTHER);
      }
    }
  }

  /// Outer ones first, since they may include the others.
  public List<Path> of(FileKind kind) {
    return kinds.keySet().stream()
        .filter(file -> kinds.get(file) == kind)
        .sorted(
            Comparator.comparingInt(Path::getNameCount)
                .thenComparing(
                    file -> !String.valueOf(file.getFileName()).startsWith("alertmanager")))
        .toList();
  }

  /// The `tocsin.yml` beside an `alertmanager.yml`, or else the only one if that is the only one
  /// too.
  public Optional<Path> settingsOf(Path routing) {
    List<Path> all = of(FileKind.SETTINGS);
    return all.stream()
        .filter(file -> Objects.equals(file.getParent(), routing.getParent()))
        .findFirst()
        .or(() ->
            all.size() == 1 && of(FileKind.ROUTING).size() == 1
                ? Optional.of(all.getFirst())
                : Optional.empty());
  }

  /// The text of a file of any kind but [FileKind#OTHER].
  public String text(Path file) {
    return Objects.requireNonNull(texts.get(file));
  }

  /// The named files that could not be read.
  public List<Finding> unreadable() {
    return findings;
  }
}
