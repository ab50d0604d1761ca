package tocsin.server.adapters;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Sets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// Finds where a server has the rule files of a repository, whose paths differ from the server's.
///
/// Two files are the same if the path of one ends with that of the other, or if they have one name
/// and share a group. Each such pair shows where a folder of the repository is on the server. That
/// decides where a new file would be, and which loaded files the repository should have.
final class RuleFilePlaces {
  private final Map<String, String> loadedAs = new HashMap<>();
  private final Set<String> unmatched;

  /// The server's folders by those of the repository. Each is empty, or ends with a slash.
  private final SetMultimap<String, String> folders = LinkedHashMultimap.create();

  /// @param ending the longest sequence of names with which both paths end
  private record Pair(String path, String loaded, String ending, int sharedGroups) {
    String folder() {
      return path.substring(0, path.length() - ending.length());
    }

    String loadedFolder() {
      String plain = plain(loaded);
      return plain.substring(0, plain.length() - ending.length());
    }

    int depth() {
      return Path.of(ending).getNameCount();
    }
  }

  /// Both arguments have the names of the groups in each file.
  RuleFilePlaces(Map<String, Set<String>> repository, Map<String, Set<String>> loaded) {
    unmatched = new TreeSet<>(loaded.keySet());
    Map<String, List<String>> byName =
        unmatched.stream().collect(Collectors.groupingBy(RuleFilePlaces::name));
    var pairs = new ArrayList<Pair>();
    repository.forEach((path, groups) -> {
      for (String file : byName.getOrDefault(name(path), List.of())) {
        int shared = Sets.intersection(groups, loaded.getOrDefault(file, Set.of())).size();
        var pair = new Pair(path, file, ending(path, plain(file)), shared);
        if (shared > 0 || pair.folder().isEmpty() || pair.loadedFolder().isEmpty()) {
          pairs.add(pair);
        }
      }
    });
    Comparator<Pair> strength =
        Comparator.comparingInt(Pair::depth).thenComparingInt(Pair::sharedGroups);
    pairs.sort(strength.reversed());
    for (Pair pair : pairs) {
      if (isFree(pair) && !contradicts(pair)) {
        refuseRivals(pair, pairs, strength);
        loadedAs.put(pair.path(), pair.loaded());
        unmatched.remove(pair.loaded());
        folders.put(pair.folder(), pair.loadedFolder());
      }
    }
  }

  private boolean isFree(Pair pair) {
    return !loadedAs.containsKey(pair.path()) && unmatched.contains(pair.loaded());
  }

  /// Whether the known folders put the file elsewhere, as after a move into a subfolder.
  private boolean contradicts(Pair pair) {
    String loaded = plain(pair.loaded());
    List<String> places = places(pair.path());
    return !places.contains(loaded)
        && folders.entries().stream()
            .anyMatch(each -> isIn(pair.path(), each.getKey()) && isIn(loaded, each.getValue()));
  }

  private void refuseRivals(Pair pair, List<Pair> pairs, Comparator<Pair> strength) {
    if (places(pair.path()).contains(plain(pair.loaded()))) {
      return;
    }
    List<String> rivals =
        pairs.stream()
            .filter(each -> each.path().equals(pair.path()) && isFree(each))
            .filter(each -> strength.compare(each, pair) == 0)
            .map(Pair::loaded)
            .toList();
    if (rivals.size() > 1 && pair.folder().isEmpty()) {
      throw new IllegalArgumentException(
          "ruleFiles: %s could be any of %s".formatted(pair.path(), rivals));
    }
  }

  /// The loaded file that a file of the repository is.
  Optional<String> loadedAs(String path) {
    return Optional.ofNullable(loadedAs.get(path));
  }

  /// Where a file of the repository could be on the server; empty if nothing is known of its
  /// folder.
  List<String> places(String path) {
    return folders.entries().stream()
        .filter(each -> isIn(path, each.getKey()))
        .map(each -> each.getValue() + path.substring(each.getKey().length()))
        .toList();
  }

  boolean knowsFolders() {
    return !folders.isEmpty();
  }

  /// The loaded files in the known folders that the repository lacks.
  List<String> missing() {
    return unmatched.stream()
        .filter(file -> folders.values().stream().anyMatch(folder -> isIn(plain(file), folder)))
        .toList();
  }

  private static boolean isIn(String path, String folder) {
    return folder.isEmpty() ? !path.startsWith("/") : path.startsWith(folder);
  }

  private static String ending(String one, String other) {
    String ending = one;
    while (!("/" + other).endsWith("/" + ending) && ending.contains("/")) {
      ending = ending.substring(ending.indexOf('/') + 1);
    }
    return ending;
  }

  private static String name(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  static String plain(String path) {
    return Path.of(path).normalize().toString();
  }
}
