package tocsin.slack;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tocsin.integration.Json;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlNode.Mapping;
import tocsin.yaml.YamlNode.Scalar;
import tocsin.yaml.YamlNode.Sequence;

/// Reads and validates `blocks`. Only the common types are checked in depth; Slack checks the rest.
final class BlocksReader {
  private static final Set<String> OTHER_TYPES =
      Set.of(
          "card",
          "carousel",
          "container",
          "context_actions",
          "data_table",
          "file",
          "input",
          "plan",
          "rich_text",
          "table",
          "task_card",
          "video");

  /// The fields that stay strings even if YAML would read `404` or `true` as another type.
  private static final Pattern STRING_FIELD = Pattern.compile(".*(text|value|_id|url|name|label)");

  private BlocksReader() {}

  /// @param max the number of blocks for which the message has room
  static BlockLayout read(Fields slack, int max) {
    if (slack.node("blocks").orElse(null) instanceof Scalar whole) {
      String template = whole.text().strip();
      if (!template.isEmpty()
          && !template.contains("{{")
          && BlockLayout.parse(template).isEmpty()) {
        slack.problem(
            "blocks", "expected a list of blocks, or a template that renders one as JSON");
      }
      // As in Alertmanager, these blocks have no colour bar.
      return new BlockLayout(List.of(), template, max, template.isEmpty() && isColored(slack));
    }
    List<YamlNode> items = slack.items("blocks");
    if (items.size() > max) {
      slack.problem("blocks", "the message has room for " + max + " blocks, found " + items.size());
    }
    return new BlockLayout(
        items.stream().map(item -> block(Fields.of(item, slack.problems()))).toList(),
        "",
        max,
        isColored(slack));
  }

  private static boolean isColored(Fields slack) {
    return !slack.text("color", "").isEmpty();
  }

  private static BlockTemplate block(Fields block) {
    BlockTemplate.Repeat repeat =
        block.parsed("for_each", BlockTemplate.Repeat::parse).orElse(BlockTemplate.Repeat.ONCE);
    String type = block.text("type", "");
    if (!OTHER_TYPES.contains(type)) {
      check(type, block);
    }
    Map<String, Object> tree = Json.object(tree(block.node()));
    tree.remove("for_each");
    return new BlockTemplate(tree, repeat);
  }

  private static void check(String type, Fields block) {
    block.text("block_id");
    switch (type) {
      case "divider" -> {}
      case "header" -> {
        block.integer("level");
        require(block, "text");
        block.fields("text").ifPresent(text -> text(text, "plain_text"));
      }
      case "markdown" -> {
        require(block, "text");
        block.text("text");
      }
      case "section" -> section(block);
      case "context", "actions" -> {
        require(block, "elements");
        items(block, "elements", BlockLimits.maxItems(type)).forEach(BlocksReader::element);
      }
      case "image" -> image(block);
      default -> {
        block.problem(
            "type", "expected a Slack block type such as section, found \"" + type + "\"");
        return;
      }
    }
    block.done(type + " block");
  }

  private static void section(Fields block) {
    require(block, "text", "fields");
    block.bool("expand");
    block.fields("text").ifPresent(text -> text(text, "plain_text", "mrkdwn"));
    items(block, "fields", BlockLimits.maxItems("section"))
        .forEach(text -> text(text, "plain_text", "mrkdwn"));
    block.fields("accessory").ifPresent(BlocksReader::element);
  }

  private static void image(Fields image) {
    require(image, "image_url", "slack_file");
    require(image, "alt_text");
    image.fields("title").ifPresent(text -> text(text, "plain_text"));
  }

  private static void element(Fields element) {
    switch (element.text("type", "")) {
      case "plain_text", "mrkdwn" -> text(element, "plain_text", "mrkdwn");
      case "image" -> image(element);
      case "button" -> {
        require(element, "text");
        element.fields("text").ifPresent(text -> text(text, "plain_text"));
      }
      default -> require(element, "type");
    }
  }

  private static void text(Fields text, String... types) {
    String type = text.text("type", "");
    if (!List.of(types).contains(type) || text.text("text").isEmpty()) {
      text.problem(
          "type", "expected a text object with text and the type " + String.join(" or ", types));
      return;
    }
    text.bool(type.equals("mrkdwn") ? "verbatim" : "emoji");
    text.done(type);
  }

  private static List<Fields> items(Fields block, String key, int max) {
    List<YamlNode> items = block.items(key);
    if (items.size() > max) {
      block.problem(key, "Slack accepts at most " + max + " items, found " + items.size());
    }
    return items.stream().map(item -> Fields.of(item, block.problems())).toList();
  }

  private static void require(Fields fields, String... anyOf) {
    if (Stream.of(anyOf).map(fields::node).toList().stream().allMatch(Optional::isEmpty)) {
      fields.problem(anyOf[0], "missing " + String.join(" or ", anyOf));
    }
  }

  private static Object tree(YamlNode node) {
    return switch (node) {
      case Scalar scalar ->
          scalar.plain() && !STRING_FIELD.matcher(scalar.path()).matches()
              ? typed(scalar.text())
              : scalar.text();
      case Sequence list -> list.items().stream().map(BlocksReader::tree).toList();
      case Mapping mapping -> {
        var fields = new LinkedHashMap<String, Object>();
        mapping
            .entries()
            .forEach((key, entry) -> {
              if (!entry.value().isNull()) {
                fields.put(key, tree(entry.value()));
              }
            });
        yield fields;
      }
    };
  }

  private static Object typed(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "true", "yes", "on", "y" -> true;
      case "false", "no", "off", "n" -> false;
      default -> text.matches("\\d{1,18}") ? Long.valueOf(text) : text;
    };
  }
}
