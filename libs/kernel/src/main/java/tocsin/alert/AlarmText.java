package tocsin.alert;

import java.util.List;
import tocsin.labels.Labels;

/// The annotations of a built-in alarm. A user's template may print any one of `summary`,
/// `description` and `message`, so each says what is wrong. Whatever prints them all first removes
/// the repetitions.
public final class AlarmText {
  private static final String SUMMARY = "summary";
  private static final String DESCRIPTION = "description";
  private static final String MESSAGE = "message";

  private AlarmText() {}

  /// Repeats the summary before the description, and copies the result to `message`.
  public static Labels complete(Labels annotations) {
    Labels plain = withoutRepetitions(annotations);
    String whole = plain.get(SUMMARY) + "\n" + plain.get(DESCRIPTION);
    return plain.with(DESCRIPTION, whole).with(MESSAGE, whole);
  }

  /// Undoes [#complete]. Other annotations are returned as they are.
  public static Labels withoutRepetitions(Labels annotations) {
    String whole = annotations.get(MESSAGE);
    if (whole.isEmpty() || !whole.equals(annotations.get(DESCRIPTION))) {
      return annotations;
    }
    String summary = annotations.get(SUMMARY);
    if (!whole.startsWith(summary + "\n")) {
      return annotations;
    }
    return annotations
        .without(List.of(MESSAGE))
        .with(DESCRIPTION, whole.substring(summary.length() + 1));
  }
}
