package tocsin.server.reload;

import java.io.CharConversionException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.api.lowlevel.Compose;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;
import org.snakeyaml.engine.v2.nodes.MappingNode;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.NodeTuple;
import org.snakeyaml.engine.v2.nodes.ScalarNode;
import org.snakeyaml.engine.v2.nodes.SequenceNode;
import tocsin.files.TextFiles;

/// Migrates a stored `tocsin.yml` that has the keys of 0.7.0 or earlier. It replaces them in the
/// text, so that everything else keeps its spelling and its line.
final class RenamedKeys {
  private static final Map<String, String> BY_PATH =
      Map.of(
          ".evaluation.catch_up_slots",
          "catch_up_iterations",
          ".outbox.standard",
          "defaults",
          ".storages.query.partial_answers",
          "partial_response");

  private RenamedKeys() {}

  /// An invalid file stays as it is, for its reader to report.
  static byte[] migrated(byte[] content) {
    try {
      String text = TextFiles.decode(content);
      var edits = new TreeMap<Integer, Edit>();
      new Compose(LoadSettings.builder().build())
          .composeString(text)
          .ifPresent(top -> find(top, "", edits));
      var result = new StringBuilder(text);
      edits
          .reversed()
          .forEach((start, edit) ->
              result.replace(
                  text.offsetByCodePoints(0, start),
                  text.offsetByCodePoints(0, edit.end()),
                  edit.key()));
      return edits.isEmpty() ? content : result.toString().getBytes(StandardCharsets.UTF_8);
    } catch (CharConversionException | YamlEngineException _) {
      return content;
    }
  }

  private record Edit(int end, String key) {}

  private static void find(Node node, String path, Map<Integer, Edit> edits) {
    if (BY_PATH.keySet().stream().noneMatch(each -> each.startsWith(path))) {
      return;
    }
    if (node instanceof SequenceNode list) {
      list.getValue().forEach(item -> find(item, path, edits));
    } else if (node instanceof MappingNode mapping) {
      for (NodeTuple entry : mapping.getValue()) {
        if (entry.getKeyNode() instanceof ScalarNode key) {
          String below = key.getValue().equals("<<") ? path : path + "." + key.getValue();
          String current = BY_PATH.get(below);
          if (current != null) {
            edits.put(
                key.getStartMark().map(Mark::getIndex).orElseThrow(),
                new Edit(key.getEndMark().map(Mark::getIndex).orElseThrow(), current));
          }
          find(entry.getValueNode(), below, edits);
        }
      }
    }
  }
}
