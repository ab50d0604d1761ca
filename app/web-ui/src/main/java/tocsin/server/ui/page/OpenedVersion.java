package tocsin.server.ui.page;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// The values with which an edit began, for things that keep no history. They travel in the form's
/// field `version`, so that a save can tell what others have changed since.
///
/// @param values by the name that the user sees
public record OpenedVersion(Map<String, String> values) {
  /// What another user did while the form was open.
  ///
  /// @param author empty if unknown
  public record Conflict(String author, List<Change> changes) {
    /// The notice of a button that did not act on a thing, such as `the silence of a="b"`.
    public String refusal(String thing) {
      return "Nothing was changed, because %s has just edited %s: %s. Check it, and try again."
          .formatted(
              author.isEmpty() ? "somebody" : author,
              thing,
              changes.stream()
                  .map(each -> each.name().toLowerCase(Locale.ROOT))
                  .collect(Collectors.joining(", ")));
    }
  }

  public record Change(String name, String before, String after) {}

  /// From alternating names and values.
  public static OpenedVersion of(String... pairs) {
    var values = new LinkedHashMap<String, String>();
    for (int i = 0; i + 1 < pairs.length; i += 2) {
      values.put(pairs[i], Fields.normalize(pairs[i + 1]));
    }
    return new OpenedVersion(values);
  }

  /// Has no values if the form has no valid version.
  public static OpenedVersion of(Fields form) {
    String[] pairs = form.get("version").split("[&=]", -1);
    try {
      for (int i = 0; i < pairs.length; i++) {
        pairs[i] = URLDecoder.decode(pairs[i], UTF_8);
      }
      return of(pairs);
    } catch (IllegalArgumentException _) {
      return of();
    }
  }

  /// The value of the field `version`.
  public String text() {
    return values.entrySet().stream()
        .map(each ->
            URLEncoder.encode(each.getKey(), UTF_8)
                + "="
                + URLEncoder.encode(each.getValue(), UTF_8))
        .collect(Collectors.joining("&"));
  }

  /// Empty if every value of the present version is as it was.
  public Optional<Conflict> conflictWith(OpenedVersion present, String author) {
    List<Change> changes =
        present.values.entrySet().stream()
            .map(each ->
                new Change(
                    each.getKey(),
                    values.getOrDefault(each.getKey(), each.getValue()),
                    each.getValue()))
            .filter(each -> !each.before().equals(each.after()))
            .toList();
    return changes.isEmpty() ? Optional.empty() : Optional.of(new Conflict(author, changes));
  }

  /// What the user typed, or the present value if they left the field alone.
  public String merged(String name, String typed, OpenedVersion present) {
    return Fields.normalize(typed).equals(values.get(name))
        ? present.values.getOrDefault(name, typed)
        : typed;
  }
}
