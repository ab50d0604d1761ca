package tocsin.yaml;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Predicate;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.common.ScalarStyle;
import org.snakeyaml.engine.v2.composer.Composer;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import org.snakeyaml.engine.v2.nodes.Tag;
import org.snakeyaml.engine.v2.parser.ParserImpl;
import org.snakeyaml.engine.v2.scanner.StreamReader;
import tocsin.metering.RequestMemory;
import tocsin.yaml.Problems.Problem;

/// Reads YAML into nodes as Go's libraries do, with merge keys (`<<`) and aliases. The depth and
/// the size after expanding aliases are limited, so that a file cannot fill the memory.
public final class YamlReader {
  private static final int MAX_DEPTH = 100;
  private static final int MAX_CHARACTERS = 64 * 1024 * 1024;
  private static final int MAX_NODES = 5_000_000;

  /// The library keeps the text as code points, beside the values.
  private static final long CHARACTER_BYTES = 6;

  private static final long VALUE_BYTES = 160;

  private final String file;
  private final int linesBefore;
  private final Problems problems;
  private final GoEscapes escapes;
  private int nodes;

  private YamlReader(String file, String text, int linesBefore, Problems problems) {
    this.escapes = new GoEscapes(text);
    this.file = file;
    this.linesBefore = linesBefore;
    this.problems = problems;
  }

  /// The top node of the first document. It is empty if there is no document, or if the text is not
  /// YAML, which adds a problem. Further documents are ignored with a warning.
  public static Optional<YamlNode> read(String file, String text, Problems problems) {
    return read(file, text, _ -> false, problems).stream().findFirst();
  }

  /// The documents of a text.
  ///
  /// @param readsAll decides from the first document whether the others are read, or ignored with a
  ///   warning
  public static List<YamlNode> read(
      String file, String text, Predicate<YamlNode> readsAll, Problems problems) {
    return read(file, text, 0, readsAll, problems);
  }

  /// The documents of a part of a file, which a syntax error in another part cannot affect.
  ///
  /// @param linesBefore the number of lines that precede the part
  public static List<YamlNode> read(
      String file, String text, int linesBefore, Predicate<YamlNode> readsAll, Problems problems) {
    if (!RequestMemory.isCharging()) {
      try {
        return new RequestMemory(new HeapGuard())
            .call(() -> read(file, text, linesBefore, readsAll, problems));
      } catch (RejectedExecutionException e) {
        problems.add(new Problem(file, 0, "", "is too large: " + e.getMessage()));
        return List.of();
      }
    }
    try {
      return readRepairing(file, text, linesBefore, readsAll, problems);
    } catch (YamlEngineException e) {
      problems.add(SyntaxErrors.describe(file, text, linesBefore, e));
    } catch (StackOverflowError e) {
      problems.add(new Problem(file, 0, "", "not valid YAML: too many levels"));
    }
    return List.of();
  }

  private static List<YamlNode> readRepairing(
      String file, String text, int linesBefore, Predicate<YamlNode> readsAll, Problems problems) {
    String current = text;
    for (long parsed = 0; ; parsed += text.length()) {
      RequestMemory.Scope failedAttempt = RequestMemory.temporary();
      RequestMemory.charge(CHARACTER_BYTES * current.length());
      try {
        return new YamlReader(file, current, linesBefore, problems).documents(readsAll);
      } catch (MarkedYamlEngineException e) {
        failedAttempt.close();
        // Each repair parses the text again, so their number is limited.
        if (parsed > MAX_CHARACTERS) {
          throw e;
        }
        current = GoSpacing.repair(current, e).orElseThrow(() -> e);
      }
    }
  }

  private List<YamlNode> documents(Predicate<YamlNode> readsAll) {
    String text = escapes.hidden();
    var settings =
        LoadSettings.builder()
            .setLabel(file)
            // The library copies a long value once for each buffer that it spans.
            .setBufferSize(Math.max(1_024, text.length() / 64))
            .setMaxAliasesForCollections(MAX_NODES)
            .setCodePointLimit(MAX_CHARACTERS)
            .setAllowDuplicateKeys(true)
            .setAllowNonScalarKeys(true)
            .build();
    var composer =
        new Composer(
            settings,
            new MeteredEvents(new ParserImpl(settings, new StreamReader(settings, text))));
    var documents = new ArrayList<YamlNode>();
    while (composer.hasNext()) {
      documents.add(convert(composer.next(), "", 0));
      if (!readsAll.test(documents.getFirst())) {
        warnOfOthers(composer);
        break;
      }
    }
    return documents;
  }

  private void warnOfOthers(Composer composer) {
    var warning = new Diagnostic("more than one document", "only the first is used");
    try {
      while (composer.hasNext()) {
        Node next = composer.next();
        if (!(next instanceof ScalarNode scalar && scalar.getValue().isEmpty())) {
          problems.warn(new Problem(file, line(next), "", warning));
          return;
        }
      }
    } catch (MarkedYamlEngineException e) {
      problems.warn(
          new Problem(
              file,
              e.getProblemMark().map(this::line).orElse(0),
              "",
              "the text after the first document is not valid YAML, and is ignored"));
    }
  }

  private int line(Node node) {
    return node.getStartMark().map(this::line).orElse(0);
  }

  private int line(Mark mark) {
    return linesBefore + mark.getLine() + 1;
  }

  private YamlNode scalar(ScalarNode scalar, int line, String path) {
    String text = escapes.value(scalar);
    RequestMemory.charge(text.length());
    if (scalar.getTag().equals(Tag.BINARY)) {
      try {
        text = new String(Base64.getDecoder().decode(text.replaceAll("\\s", "")), UTF_8);
      } catch (IllegalArgumentException _) {
        problems.add(new Problem(file, line, path, "!!binary value is not valid base64"));
      }
    }
    return new YamlNode.Scalar(
        file, line, path, text, scalar.getScalarStyle() == ScalarStyle.PLAIN);
  }

  private YamlNode convert(Node node, String path, int depth) {
    int line = line(node);
    if (depth > MAX_DEPTH || ++nodes > MAX_NODES) {
      throw new YamlEngineException(
          "more than " + MAX_DEPTH + " levels or " + MAX_NODES + " values");
    }
    RequestMemory.charge(VALUE_BYTES + path.length());
    return switch (node) {
      case ScalarNode scalar -> scalar(scalar, line, path);
      case SequenceNode sequence -> list(sequence, line, path, depth);
      case MappingNode mapping -> mapping(mapping, line, path, depth);
      default -> throw new YamlEngineException("a node of unknown kind at line " + line);
    };
  }

  private YamlNode list(SequenceNode sequence, int line, String path, int depth) {
    var items = new ArrayList<YamlNode>();
    for (Node item : sequence.getValue()) {
      items.add(convert(item, path + "[" + items.size() + "]", depth + 1));
    }
    return new YamlNode.Sequence(file, line, path, items);
  }

  private YamlNode mapping(MappingNode mapping, int line, String path, int depth) {
    var entries = new LinkedHashMap<String, YamlNode.Entry>();
    var merged = new LinkedHashMap<String, YamlNode.Entry>();
    for (NodeTuple tuple : mapping.getValue()) {
      int keyLine = tuple.getKeyNode().getStartMark().map(this::line).orElse(line);
      if (!(tuple.getKeyNode() instanceof ScalarNode key)) {
        problems.add(
            new Problem(
                file,
                keyLine,
                path,
                new Diagnostic(
                    "a key must be a single value", "a text that begins with {{ needs quotes")));
        continue;
      }
      String name = escapes.value(key);
      if (name.equals("<<")) {
        merge(convert(tuple.getValueNode(), path, depth + 1), merged);
        continue;
      }
      boolean bare =
          tuple.getValueNode() instanceof ScalarNode text
              && text.getValue().isEmpty()
              && text.getScalarStyle() == ScalarStyle.PLAIN;
      String shown = Quotable.key(name, !bare);
      YamlNode value =
          convert(tuple.getValueNode(), path.isEmpty() ? shown : path + "." + shown, depth + 1);
      if (entries.put(name, new YamlNode.Entry(keyLine, value)) != null) {
        problems.add(
            new Problem(file, keyLine, value.path(), "key \"" + shown + "\" already set in map"));
      }
    }
    merged.forEach(entries::putIfAbsent);
    return new YamlNode.Mapping(file, line, path, Collections.unmodifiableSequencedMap(entries));
  }

  private static void merge(YamlNode from, Map<String, YamlNode.Entry> into) {
    switch (from) {
      case YamlNode.Mapping mapping -> mapping.entries().forEach(into::putIfAbsent);
      case YamlNode.Sequence sequence -> sequence.items().forEach(item -> merge(item, into));
      case YamlNode.Scalar _ -> {}
    }
  }
}
