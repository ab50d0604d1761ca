package tocsin.slack;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.Renderer;
import tocsin.integration.WordingException;
import tocsin.notify.Notification;

/// The `blocks` of a message.
///
/// @param whole one template for the JSON of all blocks, in place of `templates`; or empty
/// @param max the number of blocks for which the message has room
/// @param colored whether they go into an attachment, which is the only way to get a colour bar
record BlockLayout(List<BlockTemplate> templates, String whole, int max, boolean colored) {
  boolean isEmpty() {
    return templates.isEmpty() && whole.isEmpty();
  }

  /// Empty if there are no blocks, none has content, or a template fails.
  List<Map<String, Object>> render(Notification notification, Renderer render) {
    if (isEmpty()) {
      return List.of();
    }
    try {
      List<Map<String, Object>> blocks =
          whole.isEmpty() ? renderAll(notification, render) : renderWhole(render);
      if (blocks.stream().allMatch(block -> Json.text(block, "type").equals("divider"))) {
        render.report(Cause.EMPTY_FIELD, "blocks rendered empty");
        return List.of();
      }
      removeDuplicateIds(blocks);
      return blocks;
    } catch (WordingException _) {
      // The renderer has reported it.
      return List.of();
    }
  }

  /// Empty unless the text is a JSON list of objects that have a type.
  static Optional<List<Map<String, Object>>> parse(String json) {
    return Json.decode(json).orElse(null) instanceof List<?> items
        ? Optional.of(items.stream().map(item -> Json.object(item)).toList())
            .filter(all -> all.stream().noneMatch(block -> Json.text(block, "type").isEmpty()))
        : Optional.empty();
  }

  private List<Map<String, Object>> renderWhole(Renderer render) throws WordingException {
    Optional<List<Map<String, Object>>> parsed = parse(render.exact(whole));
    if (parsed.isEmpty()) {
      String error = "blocks did not render a JSON list of blocks; pass each value through toJson";
      render.report(Cause.TEMPLATE_ERROR, error);
      throw new WordingException(error);
    }
    var limits = new BlockLimits(render);
    List<Map<String, Object>> blocks =
        parsed.get().stream().flatMap(block -> limits.apply(block).stream()).toList();
    if (blocks.size() <= max) {
      return blocks;
    }
    var kept = new ArrayList<>(blocks.subList(0, max - 1));
    kept.add(omission(blocks.size() - kept.size(), "blocks", render));
    return kept;
  }

  private Map<String, Object> omission(int count, String what, Renderer render) {
    render.report(Cause.TRUNCATED, "blocks: the message has room for " + max + " blocks");
    return Blocks.note("… and " + count + " more " + what);
  }

  /// A repeated block leaves one place for each block after it.
  private List<Map<String, Object>> renderAll(Notification notification, Renderer render)
      throws WordingException {
    var blocks = new ArrayList<Map<String, Object>>();
    int remaining = templates.size();
    for (BlockTemplate template : templates) {
      remaining--;
      var copies = new ArrayDeque<>(template.copies(notification));
      while (!copies.isEmpty()) {
        if (copies.size() > 1 && blocks.size() + remaining == max - 1) {
          blocks.add(omission(copies.size(), "alerts", render));
          break;
        }
        template.render(render.about(copies.remove())).ifPresent(blocks::add);
      }
    }
    return blocks;
  }

  private static void removeDuplicateIds(List<Map<String, Object>> blocks) {
    var seen = new HashSet<Object>();
    for (Map<String, Object> block : blocks) {
      if (block.containsKey("block_id") && !seen.add(block.get("block_id"))) {
        block.remove("block_id");
      }
    }
  }
}
