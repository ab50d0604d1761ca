package tocsin.server.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import tocsin.memory.MemoryLimitException;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads what clients send, and prints the document that holds an Alertmanager configuration with
/// its templates. Methods throw [ConfigException].
public final class Upload {
  private static final int MAX_TEMPLATES = 100;
  private static final String CONFIG = "alertmanager_config";
  private static final String TEMPLATES = "template_files";

  private Upload() {}

  /// Reads a request body.
  public static String text(InputStream body) throws IOException {
    byte[] bytes = body.readNBytes(Content.MAX_BYTES + 1);
    checkSize(bytes.length);
    try {
      return UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
    } catch (CharacterCodingException _) {
      throw ConfigException.invalid("the document is not valid UTF-8");
    }
  }

  static void checkSize(long bytes) {
    if (bytes > Content.MAX_BYTES) {
      throw ConfigException.invalid(
          "the document is too large: the limit is " + Content.MAX_BYTES + " bytes");
    }
  }

  /// The key of the group in a text. Its rules are not checked.
  public static DocumentKey groupKey(Tenant tenant, String namespace, String text) {
    String file = tenant.filePrefix() + DocumentKey.checked("namespace", namespace);
    return read(
        file,
        text,
        group -> {
          String name = group.text("name", "");
          try {
            DocumentKey.checked("group name", name);
          } catch (ConfigException e) {
            group.problem("name", e.reason());
          }
          return new DocumentKey(tenant, namespace, name);
        });
  }

  /// Takes the Alertmanager configuration and its templates out of their document.
  public static Content alertmanager(String text) {
    return read(
        "request",
        text,
        top -> {
          var content = new Content(top.text(CONFIG, ""), top.textMap(TEMPLATES));
          top.done("an upload");
          if (content.text().isBlank() && top.problems().isEmpty()) {
            top.problem(CONFIG, "the configuration is empty");
          }
          if (content.templates().size() > MAX_TEMPLATES) {
            top.problem(TEMPLATES, "more than the limit of " + MAX_TEMPLATES + " templates");
          }
          return content;
        });
  }

  /// The inverse of [#alertmanager].
  public static String print(Content alertmanager) {
    var tree = new LinkedHashMap<String, Object>();
    tree.put(TEMPLATES, new TreeMap<>(alertmanager.templates()));
    tree.put(CONFIG, alertmanager.text());
    return YamlPrinter.print(tree);
  }

  private static <T> T read(String file, String text, Function<Fields, T> reader) {
    checkSize(text.length());
    var problems = new Problems();
    try (var _ = RequestMemory.temporary()) {
      List<YamlNode> documents =
          YamlReader.read(file, text, _ -> true, problems).stream()
              .filter(each -> !each.isNull())
              .toList();
      if (documents.size() > 1) {
        problems.add(documents.get(1), "expected one YAML document, found more");
      } else if (documents.isEmpty() && problems.isEmpty()) {
        problems.add(new Problems.Problem(file, 0, "", "the document is empty"));
      }
      Optional<T> result =
          documents.stream()
              .findFirst()
              .map(top -> {
                // Aliases can make a small text large.
                checkSize(characters(top));
                return reader.apply(Fields.of(top, problems));
              });
      if (result.isEmpty() || !problems.isEmpty()) {
        throw ConfigException.invalid(problems.report().strip());
      }
      return result.get();
    } catch (MemoryLimitException e) {
      if (e.isTooLarge()) {
        throw ConfigException.invalid("the document is too large: " + e.getMessage());
      }
      throw e;
    }
  }

  private static long characters(YamlNode node) {
    return switch (node) {
      case YamlNode.Scalar scalar -> 1L + scalar.text().length();
      case YamlNode.Sequence list -> 1 + list.items().stream().mapToLong(Upload::characters).sum();
      case YamlNode.Mapping map ->
          1
              + map.entries().entrySet().stream()
                  .mapToLong(
                      entry -> entry.getKey().length() + characters(entry.getValue().value()))
                  .sum();
    };
  }
}
