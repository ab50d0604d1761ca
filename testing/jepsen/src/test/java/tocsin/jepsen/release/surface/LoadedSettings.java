package tocsin.jepsen.release.surface;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.time.Duration;
import java.time.ZoneId;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Pattern;
import tocsin.duration.DurationText;
import tocsin.http.Network;
import tocsin.integration.Defaults;
import tocsin.integration.NotificationTemplates;
import tocsin.notify.Integration;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Flattens what a configuration reader returned, so that two results of one build can be compared.
/// The paths contain private names, and are therefore never listed.
final class LoadedSettings {
  /// Shared services, and the text that was read. Global values count where they are inherited.
  private static final List<Class<?>> IGNORED =
      List.of(
          Network.class, Defaults.class, NotificationTemplates.class, Fields.class, YamlNode.class);

  private final Map<String, Object> values = new LinkedHashMap<>();
  private final Set<Object> enclosing = Collections.newSetFromMap(new IdentityHashMap<>());

  private LoadedSettings() {}

  /// Texts, and constants of enumerations, by their path.
  static Map<String, Object> of(Object loaded) {
    var settings = new LoadedSettings();
    settings.add("", loaded);
    return settings.values;
  }

  private void add(String path, Object value) {
    switch (value) {
      case null -> {}
      case Optional<?> optional -> add(path, optional.orElse(null));
      case Object[] array -> add(path, Arrays.asList(array));
      case Map<?, ?> map -> map.forEach((key, item) -> add(path + "." + key, item));
      case Collection<?> items -> {
        int index = 0;
        for (Object item : items) {
          add(path + "." + index++, item);
        }
      }
      case Enum<?> constant -> values.put(path, constant);
      case Duration duration -> values.put(path, DurationText.format(duration));
      default -> {
        if (value.getClass().getName().startsWith("tocsin.")) {
          addFields(path, value);
        } else if (value instanceof Comparable<?>
            || value instanceof Pattern
            || value instanceof ZoneId
            || value instanceof OptionalInt
            || value instanceof OptionalLong
            || value instanceof OptionalDouble) {
          values.put(path, value.toString());
        }
      }
    }
  }

  private void addFields(String path, Object value) {
    if (IGNORED.stream().anyMatch(type -> type.isInstance(value)) || !enclosing.add(value)) {
      return;
    }
    values.put(path, value.getClass());
    for (Field field : value.getClass().getDeclaredFields()) {
      boolean hashOfText = value instanceof Integration && field.getName().equals("settings");
      if (!Modifier.isStatic(field.getModifiers()) && !hashOfText) {
        field.setAccessible(true);
        try {
          add(path + "." + field.getName(), field.get(value));
        } catch (IllegalAccessException e) {
          throw new LinkageError(field.toString(), e);
        }
      }
    }
    enclosing.remove(value);
  }
}
