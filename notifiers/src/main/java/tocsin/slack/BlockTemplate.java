package tocsin.slack;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.integration.Json;
import tocsin.integration.Renderer;
import tocsin.integration.WordingException;
import tocsin.notify.Notification;

/// A block whose strings are templates. Their output is never parsed, so it cannot add to the JSON.
record BlockTemplate(Map<String, Object> tree, Repeat repeat) {
  /// The values of `for_each`.
  enum Repeat {
    ONCE,
    ALERT,
    FIRING,
    RESOLVED;

    static Repeat parse(String text) {
      return switch (text) {
        case "alert" -> ALERT;
        case "firing" -> FIRING;
        case "resolved" -> RESOLVED;
        default ->
            throw new IllegalArgumentException(
                "expected alert, firing or resolved, found \"" + text + "\"");
      };
    }
  }

  /// The template data of each copy of this block.
  List<Notification> copies(Notification notification) {
    if (repeat == Repeat.ONCE) {
      return List.of(notification);
    }
    return notification.alerts().stream()
        .filter(alert ->
            repeat == Repeat.ALERT
                || alert.isResolved(notification.now()) == (repeat == Repeat.RESOLVED))
        .map(alert -> notification.with(List.of(alert)))
        .toList();
  }

  /// Empty if the block has no content.
  Optional<Map<String, Object>> render(Renderer render) throws WordingException {
    return new BlockLimits(render).apply(Json.object(expand(tree, render)));
  }

  private static Object expand(Object value, Renderer render) throws WordingException {
    return switch (value) {
      case String template -> render.exact(template);
      case Map<?, ?> map -> {
        var fields = new LinkedHashMap<Object, Object>();
        for (Map.Entry<?, ?> field : map.entrySet()) {
          fields.put(field.getKey(), expand(field.getValue(), render));
        }
        yield fields;
      }
      case List<?> list -> {
        var items = new ArrayList<Object>();
        for (Object item : list) {
          items.add(expand(item, render));
        }
        yield items;
      }
      default -> value;
    };
  }
}
