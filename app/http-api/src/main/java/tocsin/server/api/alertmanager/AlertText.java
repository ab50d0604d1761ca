package tocsin.server.api.alertmanager;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.alert.AlertPool.Description;
import tocsin.labels.Labels;

/// Shortens the annotations and the generator URL of an alert to its size limits. A value that is
/// cut ends with a note, and the annotation [#OMITTED] says what is left out altogether.
final class AlertText {
  private static final String OMITTED = "tocsin_omitted";
  private static final Set<String> KEPT_FIRST = Set.of("summary", "description", "runbook_url");

  private AlertText() {}

  /// The result is within the bounds if the labels are.
  static Description fit(Description posted, AlertBounds bounds) {
    long room = orUnlimited(bounds.maxBytes()) - AlertBounds.bytes(posted.labels());
    boolean keepsUrl = AlertBounds.bytes(posted.generatorUrl()) <= room / 2;
    String url = keepsUrl ? posted.generatorUrl() : "";
    room -= AlertBounds.bytes(url);

    Map<String, String> texts = new HashMap<>(posted.annotations().toMap());
    var names = new ArrayList<>(texts.keySet());
    names.sort(
        Comparator.<String, Boolean>comparing(name -> !KEPT_FIRST.contains(name))
            .thenComparing(Comparator.naturalOrder()));
    List<String> kept = fitting(names, bounds, room);
    if (kept.size() < names.size() || !keepsUrl) {
      names.remove(OMITTED);
      names.addFirst(OMITTED);
      kept = fitting(names, bounds, room);
      texts.put(OMITTED, omitted(names.size() - kept.size(), keepsUrl));
    }
    return new Description(posted.labels(), share(kept, texts, bounds, room), url);
  }

  private static String omitted(int annotations, boolean keepsUrl) {
    var parts = new ArrayList<String>();
    if (annotations > 0) {
      parts.add(annotations == 1 ? "1 annotation" : annotations + " annotations");
    }
    if (!keepsUrl) {
      parts.add("the generatorURL");
    }
    return String.join(" and ", parts) + " did not fit the size limits";
  }

  /// Names may take half of the room.
  private static List<String> fitting(List<String> names, AlertBounds bounds, long room) {
    var kept = new ArrayList<String>();
    long left = room / 2;
    for (String name : names) {
      long size = AlertBounds.bytes(name);
      if (size <= Math.min(left, orUnlimited(bounds.maxNameBytes()))
          && kept.size() < orUnlimited(bounds.maxLabels())) {
        kept.add(name);
        left -= size;
      }
    }
    return kept;
  }

  /// Short values stay whole, and long ones get equal parts of the remaining room.
  private static Labels share(
      List<String> names, Map<String, String> texts, AlertBounds bounds, long room) {
    List<Map.Entry<String, byte[]>> values =
        names.stream()
            .map(name -> Map.entry(name, texts.getOrDefault(name, "").getBytes(UTF_8)))
            .sorted(Comparator.comparingInt(each -> each.getValue().length))
            .toList();
    long left = room - names.stream().mapToLong(AlertBounds::bytes).sum();
    var pairs = new String[2 * values.size()];
    for (int i = 0; i < values.size(); i++) {
      long limit = Math.min(left / (values.size() - i), orUnlimited(bounds.maxValueBytes()));
      pairs[2 * i] = values.get(i).getKey();
      pairs[2 * i + 1] = cut(values.get(i).getValue(), (int) limit);
      left -= AlertBounds.bytes(pairs[2 * i + 1]);
    }
    return Labels.annotations(pairs);
  }

  private static String cut(byte[] text, int limit) {
    if (text.length <= limit) {
      return new String(text, UTF_8);
    }
    String note = "... [truncated from " + text.length + " bytes]";
    if (note.length() > limit) {
      note = ".".repeat(Math.min(3, limit));
    }
    int end = limit - note.length();
    while ((text[end] & 0xC0) == 0x80) {
      end--;
    }
    return new String(text, 0, end, UTF_8) + note;
  }

  private static long orUnlimited(int limit) {
    return limit > 0 ? limit : Integer.MAX_VALUE;
  }
}
