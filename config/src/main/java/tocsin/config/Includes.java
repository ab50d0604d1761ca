package tocsin.config;

import java.io.IOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import tocsin.files.FileErrors;
import tocsin.files.Globs;
import tocsin.files.TextFiles;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;
import tocsin.yaml.YamlReader;

/// Merges included files into the main document. Nodes keep their file and line, so later errors
/// point to the right place.
final class Includes {
  private static final String INCLUDE = "include";
  private static final String ROUTES = "routes";
  private static final String TEMPLATES = "templates";
  private static final List<String> SECTIONS =
      List.of("receivers", "inhibit_rules", "time_intervals", "mute_time_intervals", TEMPLATES);

  private final Path main;
  private final UnaryOperator<Scalar> expand;
  private final Predicate<String> permitted;
  private final Problems problems;
  private final Set<String> patterns = new HashSet<>();
  private final Set<Path> seen = new HashSet<>();
  private final Map<Path, String> texts = new LinkedHashMap<>();
  private final Map<String, List<YamlNode>> additions = new LinkedHashMap<>();

  /// @param expand expands environment variables
  /// @param permitted tests an element of [#patterns]
  Includes(
      Path main, UnaryOperator<Scalar> expand, Predicate<String> permitted, Problems problems) {
    this.main = main;
    this.expand = expand;
    this.permitted = permitted;
    this.problems = problems;
    seen.add(main.toAbsolutePath().normalize());
  }

  /// The patterns that were followed, as absolute paths.
  Set<String> patterns() {
    return patterns;
  }

  /// The files that were read, in order.
  Map<Path, String> texts() {
    return texts;
  }

  Mapping merge(Mapping top) {
    Mapping merged = top.without(INCLUDE);
    if (top.find("route").orElse(null) instanceof Mapping root) {
      merged = merged.with("route", append(splice(root), ROUTES, include(top)));
    }
    for (Map.Entry<String, List<YamlNode>> section : additions.entrySet()) {
      merged = append(merged, section.getKey(), section.getValue());
    }
    return merged;
  }

  /// Replaces each `include` item below a route with the routes of its files.
  private Mapping splice(Mapping route) {
    if (!(route.find(ROUTES).orElse(null) instanceof Sequence children)) {
      return route;
    }
    var routes = new ArrayList<YamlNode>();
    for (YamlNode child : children.items()) {
      if (child instanceof Mapping item && item.find(INCLUDE).isPresent()) {
        if (item.entries().size() > 1) {
          problems.add(item, "include must be the only field of its item in routes");
        }
        routes.addAll(include(item));
      } else {
        routes.add(child instanceof Mapping nested ? splice(nested) : child);
      }
    }
    return route.with(
        ROUTES, new Sequence(children.file(), children.line(), children.path(), routes));
  }

  /// Reads the files that a mapping includes, and returns their routes.
  private List<YamlNode> include(Mapping owner) {
    var routes = new ArrayList<YamlNode>();
    List<YamlNode> items =
        Fields.of(owner, problems)
            .node(INCLUDE)
            .map(value -> value instanceof Sequence list ? list.items() : List.of(value))
            .orElse(List.of());
    for (YamlNode item : items) {
      if (item instanceof Scalar pattern) {
        files(expand.apply(pattern)).forEach(file -> routes.addAll(read(file)));
      } else {
        problems.add(item, "expected a path, found " + item.kind());
      }
    }
    return routes;
  }

  private List<Path> files(Scalar pattern) {
    try {
      String absolute = main.toAbsolutePath().resolveSibling(pattern.text()).toString();
      if (!permitted.test(absolute)) {
        problems.add(pattern, "only the patterns of the running configuration can be included");
        return List.of();
      }
      patterns.add(absolute);
      List<Path> files = Globs.matching(pattern.text(), main.resolveSibling(""));
      if (files.isEmpty() && pattern.text().matches(".*[*?\\[].*")) {
        problems.warn(pattern, "no file matches " + pattern.text());
      } else if (files.isEmpty()) {
        problems.add(
            pattern,
            new Diagnostic(
                "\"" + pattern.text() + "\" is not a file",
                "expected a file or a pattern such as teams/*.yml"));
      }
      return files;
    } catch (IOException | InvalidPathException e) {
      problems.add(pattern, pattern.text() + ": " + e.getMessage());
      return List.of();
    }
  }

  private List<YamlNode> read(Path file) {
    if (!seen.add(file.toAbsolutePath().normalize())) {
      return List.of();
    }
    try {
      String text = TextFiles.read(file);
      texts.put(file, text);
      return YamlReader.read(file.toString(), text, problems)
          .map(top -> collect(file, Fields.of(top, problems)))
          .orElse(List.of());
    } catch (IOException e) {
      problems.add(
          new Problems.Problem(
              file.toString(), 0, "", "cannot read the file: " + FileErrors.reason(e)));
      return List.of();
    }
  }

  private List<YamlNode> collect(Path file, Fields fields) {
    for (String section : SECTIONS) {
      List<YamlNode> items = additions.computeIfAbsent(section, _ -> new ArrayList<>());
      for (YamlNode item : fields.items(section)) {
        items.add(
            section.equals(TEMPLATES) ? item.mapScalars(glob -> relativeTo(file, glob)) : item);
      }
    }
    List<YamlNode> routes = fields.items(ROUTES);
    fields.done("an included file");
    return routes;
  }

  private Scalar relativeTo(Path file, Scalar glob) {
    return expand.apply(glob).text().startsWith("/")
        ? glob
        : glob.withText(file.toAbsolutePath().getParent() + "/" + glob.text());
  }

  private Mapping append(Mapping owner, String key, List<YamlNode> more) {
    if (more.isEmpty()) {
      return owner;
    }
    var items = new ArrayList<>(Fields.of(owner, problems).items(key));
    items.addAll(more);
    YamlNode at = owner.find(key).orElse(more.getFirst());
    return owner.with(key, new Sequence(at.file(), at.line(), at.path(), items));
  }
}
