package tocsin.config;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;

/// Finds the files that a configuration names in `templates`, in `*_file` fields and in the `files`
/// of headers. A use is a field's name and an absolute path, so a file that holds a password cannot
/// be read as a template or a certificate.
public final class FileUses {
  /// Sections that open no files, and whose keys the user may choose.
  private static final Set<String> FREE_FORM =
      Set.of(
          "route",
          "inhibit_rules",
          "labels",
          "external_labels",
          "details",
          "payload",
          "fields",
          "custom_fields",
          "attributes",
          "metadata",
          "claims",
          "endpoint_params");

  private static final Set<String> HEADERS = Set.of("headers", "http_headers");

  private final Path main;
  private final Predicate<String> permitted;
  private final Problems problems;
  private final Set<String> uses = new HashSet<>();

  private FileUses(Path main, Predicate<String> permitted, Problems problems) {
    this.main = main;
    this.permitted = permitted;
    this.problems = problems;
  }

  /// The uses in a document. Each one that is not permitted adds a problem.
  public static Set<String> find(
      Path main, YamlNode top, Predicate<String> permitted, Problems problems) {
    var finder = new FileUses(main.toAbsolutePath(), permitted, problems);
    visit(
        "",
        top,
        (key, value) -> {
          if (key.endsWith("_file") || key.equals("files") || key.equals("templates")) {
            finder.add(key, value);
          }
        });
    return finder.uses;
  }

  /// Passes on each value outside the free-form sections, with the name of its field.
  static void visit(String key, YamlNode node, BiConsumer<String, Scalar> visitor) {
    switch (node) {
      case Scalar value -> visitor.accept(key, value);
      case Sequence list -> list.items().forEach(item -> visit(key, item, visitor));
      case Mapping mapping ->
          mapping
              .entries()
              .forEach((name, entry) -> {
                if (HEADERS.contains(key)) {
                  visit("header", entry.value(), visitor);
                } else if (!FREE_FORM.contains(name)) {
                  visit(key.equals("global") ? inReceiver(name) : name, entry.value(), visitor);
                }
              });
    }
  }

  /// A receiver inherits `slack_api_url_file` as `api_url_file`.
  private static String inReceiver(String globalKey) {
    return globalKey.endsWith("_file")
        ? globalKey.substring(globalKey.indexOf('_') + 1)
        : globalKey;
  }

  private void add(String key, Scalar path) {
    if (path.isNull() || path.text().isEmpty()) {
      return;
    }
    String use =
        (key.equals("bearer_token_file") ? "credentials_file" : key) + ": " + absolute(path.text());
    if (permitted.test(use)) {
      uses.add(use);
    } else {
      problems.add(
          path,
          new Diagnostic(
              "a file can only be used as the running configuration uses it",
              "remove the field, or give its value inline"));
    }
  }

  /// `..` is left as it is, because it leads elsewhere after a symbolic link.
  private String absolute(String path) {
    try {
      return main.resolveSibling(path).toString().replace("/./", "/");
    } catch (InvalidPathException _) {
      return path;
    }
  }
}
