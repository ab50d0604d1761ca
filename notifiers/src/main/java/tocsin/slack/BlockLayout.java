package tocsin.slack;

import tocsin.integration.Degradation.Cause;
import tocsin.integration.Json;
import tocsin.integration.Renderer;
import tocsin.integration.WordingException;
import tocsin.notify.Notification;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;

/// The `blocks` of a message.
///
/// @param max the number of blocks for which the message has room
/// @param colored whether they go into an attachment, which is the only way to get a colour bar
record BlockLayout(List<BlockTemplate> templates, int max, boolean colored) {
    /// Empty if there are no blocks, none has content, or a template fails.
    List<Map<String, Object>> render(Notification notification, Renderer render) {
        if (templates.isEmpty()) {
            return List.of();
        }
        try {
            List<Map<String, Object>> blocks = renderAll(notification, render);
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
                    render.report(
                            Cause.TRUNCATED, "blocks: the message has room for " + max + " blocks");
                    blocks.add(Blocks.note("… and " + copies.size() + " more alerts"));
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
