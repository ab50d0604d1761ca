package tocsin.server.cli.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import tocsin.files.FileErrors;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// The objects in manifest files. Kinds that Tocsin does not read are skipped.
final class Manifests implements References {
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  private final String defaultNamespace;
  private final Map<String, JsonNode> objects = new TreeMap<>();

  /// Where a Secret or ConfigMap is defined again. That matters only to an object that uses it.
  private final Map<String, String> ambiguous = new TreeMap<>();

  private final Problems problems;

  private Manifests(String defaultNamespace, Problems problems) {
    this.problems = problems;
    this.defaultNamespace = defaultNamespace;
  }

  /// Reads files, directories with all their YAML and JSON files, and `-` for `in`.
  static Manifests read(
      List<Path> paths, String defaultNamespace, InputStream in, Problems problems) {
    var manifests = new Manifests(defaultNamespace, problems);
    for (Path path : paths) {
      if (path.toString().equals("-")) {
        manifests.add("standard input", CommandFiles.text(in));
      } else {
        files(path).forEach(file -> manifests.add(file.toString(), ConfigFiles.text(file)));
      }
    }
    if (!problems.isEmpty()) {
      throw new CommandException(problems.report().strip());
    }
    return manifests;
  }

  private static List<Path> files(Path path) {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    try (Stream<Path> all = Files.walk(path.resolve("."))) {
      return all.filter(file -> file.toString().matches("(?s).*\\.(ya?ml|json)"))
          .filter(Files::isRegularFile)
          .map(Path::normalize)
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new CommandException(FileErrors.describe(e));
    } catch (UncheckedIOException e) {
      throw new CommandException(FileErrors.describe(Objects.requireNonNull(e.getCause())));
    }
  }

  private void add(String file, String text) {
    YamlReader.read(file, text, _ -> true, problems).forEach(this::add);
  }

  private void add(YamlNode document) {
    if (!(document instanceof YamlNode.Mapping mapping
        && json(mapping) instanceof ObjectNode object)) {
      return;
    }
    String kind = object.path("kind").asText();
    if (kind.endsWith("List")
        && mapping.find("items").orElse(null) instanceof YamlNode.Sequence items) {
      items.items().forEach(this::add);
    } else if (isRead(kind, object.path("apiVersion").asText(), document)) {
      String name = object.at("/metadata/name").asText("");
      String written = object.at("/metadata/namespace").asText("");
      String namespace = written.isEmpty() ? defaultNamespace : written;
      String id = kind + "/" + namespace + "/" + name;
      if (!Stream.of(name, namespace).allMatch(ReferencedValues.NAME.asMatchPredicate())) {
        problems.add(document, "this " + kind + " needs a valid name and namespace");
      } else if (objects.putIfAbsent(id, object) == null) {
        object.withObject("/metadata").put("namespace", namespace);
      } else if (isReferable(kind)) {
        ambiguous.putIfAbsent(id, document.file() + ":" + document.line());
      } else {
        problems.add(document, id + " is defined twice");
      }
    }
  }

  private boolean isRead(String kind, String apiVersion, YamlNode document) {
    String letters = Normalizer.normalize(kind, Normalizer.Form.NFKC).replaceAll("\\P{L}", "");
    for (ObjectKind known : ObjectKind.values()) {
      if (known.title().equalsIgnoreCase(letters) && !known.title().equals(kind)) {
        problems.add(document, "kind must be written as " + known.title());
      }
      if (known.title().equals(kind)) {
        List<String> versions =
            known.versions().stream().map(each -> ObjectKind.GROUP + each).toList();
        if (!versions.contains(apiVersion)) {
          problems.add(document, "apiVersion must be " + String.join(" or ", versions));
        }
        return true;
      }
    }
    return apiVersion.equals("v1") && isReferable(kind);
  }

  private static boolean isReferable(String kind) {
    return kind.equals("Secret") || kind.equals("ConfigMap");
  }

  private static JsonNode json(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> scalar(scalar);
      case YamlNode.Sequence list -> {
        ArrayNode array = NODES.arrayNode();
        list.items().forEach(item -> array.add(json(item)));
        yield array;
      }
      case YamlNode.Mapping mapping -> {
        ObjectNode object = NODES.objectNode();
        mapping.entries().forEach((key, entry) -> object.set(key, json(entry.value())));
        yield object;
      }
    };
  }

  /// `kubectl` reads YAML 1.1, in which `yes` and `off` are booleans.
  private static JsonNode scalar(YamlNode.Scalar scalar) {
    String text = scalar.text();
    if (!scalar.plain()) {
      return NODES.textNode(text);
    }
    if (scalar.isNull()) {
      return NODES.nullNode();
    }
    if (text.matches("(?i)true|yes|on|false|no|off")) {
      return NODES.booleanNode(text.matches("(?i)true|yes|on"));
    }
    return text.matches("0|-?[1-9][0-9]{0,30}")
        ? NODES.numberNode(new BigInteger(text))
        : NODES.textNode(text);
  }

  /// The objects of a kind, sorted by namespace and name.
  List<JsonNode> of(ObjectKind kind) {
    return objects.values().stream()
        .filter(object -> object.path("kind").asText().equals(kind.title()))
        .toList();
  }

  @Override
  public Optional<JsonNode> find(String kind, String namespace, String name) throws IOException {
    String id = kind + "/" + namespace + "/" + name;
    if (ambiguous.containsKey(id)) {
      throw new KubernetesApi.RefusedException(
          "it is defined a second time at " + ambiguous.get(id));
    }
    return Optional.ofNullable(objects.get(id));
  }
}
