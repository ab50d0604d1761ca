package tocsin.silence;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/// The replicated state of a recurring silence.
///
/// @param revision counts the changes under this name
/// @param scheduledUntil the end of the last occurrence created. Earlier ones are never created
///   again, so one that a user expired stays expired

public record RecurringEntry(
    RecurringSilence definition,
    Status status,
    long revision,
    Instant updatedAt,
    Instant scheduledUntil) {
  /// The annotation in which an occurrence names its recurring silence.
  public static final String NAME_ANNOTATION = "recurring_silence";

  private static final String VERSION_ANNOTATION = "recurring_version";

  /// What manages the definition. Of concurrent changes, the later constant wins.
  public enum Status {
    /// The API, the CLI or the console.
    API,
    /// `tocsin.yml`.
    FILE,
    /// Nothing; the entry is a tombstone.
    DELETED
  }

  /// Sorts in the order of changes, and is equal on members that make the same change.
  String version() {
    int precedence =
        switch (status) {
          case API -> 0;
          case FILE -> 1;
          case DELETED -> 2;
        };
    return String.format(
        Locale.ROOT,
        "%09d-%d-%.8s",
        revision,
        precedence,
        UUID.nameUUIDFromBytes(RecurringCodec.encode(definition)));
  }

  RecurringEntry withScheduledUntil(Instant end) {
    return new RecurringEntry(definition, status, revision, updatedAt, end);
  }

  /// The silence for a window. Every member derives the same ID.
  Silence occurrence(SilenceWindows.Window window) {
    String version = version();
    return new Silence(
        occurrenceId(version, window.end()),
        definition.matchers(),
        window.start(),
        window.end(),
        updatedAt,
        definition.createdBy(),
        definition.comment(),
        Map.of(NAME_ANNOTATION, definition.name(), VERSION_ANNOTATION, version),
        false);
  }

  /// Whether a silence is an occurrence of an older version. One that a user copied, or gave
  /// another end, has the annotations but not the ID.
  boolean supersedes(Silence silence) {
    String version = silence.annotations().getOrDefault(VERSION_ANNOTATION, "");
    return version.compareTo(version()) < 0
        && silence.id().equals(occurrenceId(version, silence.endsAt()));
  }

  /// Whether a silence still follows the recurring silence that its annotations name.
  public static boolean isOccurrence(String id, Instant end, Map<String, String> annotations) {
    return id.equals(
        occurrenceId(
            annotations.getOrDefault(NAME_ANNOTATION, ""),
            annotations.getOrDefault(VERSION_ANNOTATION, ""),
            end));
  }

  private String occurrenceId(String version, Instant end) {
    return occurrenceId(definition.name(), version, end);
  }

  private static String occurrenceId(String name, String version, Instant end) {
    String key = name + "/" + version + "/" + end;
    return UUID.nameUUIDFromBytes(key.getBytes(StandardCharsets.UTF_8)).toString();
  }
}
