package tocsin.server.api.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Optional;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;

/// Size limits for one posted alert, which protect every member's memory. [AlertText] shortens what
/// is too long, except for labels: that would change the alert's identity. Sizes are in UTF-8
/// bytes, and zero means no limit.
///
/// @param maxLabels applies separately to labels and annotations
/// @param maxBytes applies to labels, annotations and the generator URL together
public record AlertBounds(int maxLabels, int maxNameBytes, int maxValueBytes, int maxBytes) {
  /// No limits.
  public static final AlertBounds NONE = new AlertBounds(0, 0, 0, 0);

  /// The maximum UTF-8 size of one Java character.
  private static final long BYTES_PER_CHAR = 3;

  /// A kind of limit.
  enum Bound {
    LABELS,
    NAME,
    VALUE,
    SIZE;

    /// The value of the metric's `reason` label.
    String word() {
      return switch (this) {
        case LABELS -> "labels";
        case NAME -> "name";
        case VALUE -> "value";
        case SIZE -> "size";
      };
    }
  }

  /// An exceeded limit and its error message.
  record Excess(Bound bound, String message) {}

  /// Shortens the text of an alert to these limits.
  ///
  /// @throws IllegalArgumentException if its labels exceed them
  public Description fit(Description alert) {
    excess(new Description(alert.labels(), Labels.EMPTY, ""))
        .ifPresent(excess -> {
          throw new IllegalArgumentException(excess.message());
        });
    return excess(alert).isPresent() ? AlertText.fit(alert, this) : alert;
  }

  /// The first limit that an alert exceeds. Text is encoded only if it is long enough to exceed
  /// one.
  Optional<Excess> excess(Description alert) {
    int max = Math.max(alert.labels().size(), alert.annotations().size());
    if (maxLabels > 0 && max > maxLabels) {
      return Optional.of(
          new Excess(
              Bound.LABELS,
              "%d labels; the limit is %d (--alerts.max-labels)".formatted(max, maxLabels)));
    }
    return excess("label", alert.labels())
        .or(() -> excess("annotation", alert.annotations()))
        .or(() -> excessOfAll(alert));
  }

  private Optional<Excess> excess(String kind, Labels labels) {
    for (int i = 0; i < labels.size(); i++) {
      String name = labels.name(i);
      if (exceeds(name, maxNameBytes)) {
        return Optional.of(
            new Excess(
                Bound.NAME,
                "name of %s %s has %d bytes; the limit is %d (--alerts.max-name-bytes)"
                    .formatted(kind, Excerpts.quoted(name), bytes(name), maxNameBytes)));
      }
      String value = labels.value(i);
      if (exceeds(value, maxValueBytes)) {
        return Optional.of(
            new Excess(
                Bound.VALUE,
                "value of %s %s has %d bytes; the limit is %d (--alerts.max-value-bytes)"
                    .formatted(kind, Excerpts.quoted(name), bytes(value), maxValueBytes)));
      }
    }
    return Optional.empty();
  }

  private Optional<Excess> excessOfAll(Description alert) {
    if (maxBytes > 0 && chars(alert) * BYTES_PER_CHAR > maxBytes && bytes(alert) > maxBytes) {
      return Optional.of(
          new Excess(
              Bound.SIZE,
              "the alert has %d bytes; the limit is %d (--alerts.max-size-bytes)"
                  .formatted(bytes(alert), maxBytes)));
    }
    return Optional.empty();
  }

  private static boolean exceeds(String text, int max) {
    return max > 0 && text.length() * BYTES_PER_CHAR > max && bytes(text) > max;
  }

  private static long chars(Description alert) {
    return chars(alert.labels()) + chars(alert.annotations()) + alert.generatorUrl().length();
  }

  private static long chars(Labels labels) {
    long chars = 0;
    for (int i = 0; i < labels.size(); i++) {
      chars += labels.name(i).length() + labels.value(i).length();
    }
    return chars;
  }

  private static long bytes(Description alert) {
    return bytes(alert.labels()) + bytes(alert.annotations()) + bytes(alert.generatorUrl());
  }

  static long bytes(Labels labels) {
    long bytes = 0;
    for (int i = 0; i < labels.size(); i++) {
      bytes += bytes(labels.name(i)) + bytes(labels.value(i));
    }
    return bytes;
  }

  static long bytes(String text) {
    return text.getBytes(UTF_8).length;
  }
}
