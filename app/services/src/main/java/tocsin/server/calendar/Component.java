package tocsin.server.calendar;

import java.io.IOException;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import net.fortuna.ical4j.data.CalendarParserImpl;
import net.fortuna.ical4j.data.ContentHandler;
import net.fortuna.ical4j.data.ParserException;
import net.fortuna.ical4j.data.UnfoldingReader;

/// A part of an iCalendar file, with its values as text.
///
/// ical4j's own model is not used: one bad value would fail the whole file, and its zones are
/// registered for the whole process and can be fetched from the internet.
record Component(String name, List<Property> properties, List<Component> children) {
  private static final int MAX_DEPTH = 8;
  private static final int MAX_PROPERTIES = 200_000;
  private static final Set<String> USED =
      Set.of(
          "UID",
          "SEQUENCE",
          "STATUS",
          "SUMMARY",
          "ATTENDEE",
          "DTSTART",
          "DTEND",
          "DURATION",
          "RRULE",
          "RDATE",
          "EXRULE",
          "EXDATE",
          "RECURRENCE-ID",
          "TZID",
          "TZOFFSETFROM",
          "TZOFFSETTO");

  /// A line of the file.
  record Property(String name, Map<String, String> parameters, String value) {
    String parameter(String key) {
      return parameters.getOrDefault(key, "");
    }
  }

  private Component(String name) {
    this(name, new ArrayList<>(), new ArrayList<>());
  }

  /// The components at the top level of a file.
  static List<Component> parse(byte[] file) throws IOException {
    // A folded line can split a character, so values are decoded after unfolding.
    String text =
        new String(file, StandardCharsets.ISO_8859_1)
            .replaceFirst("^\u00ef\u00bb\u00bf", "")
            .stripLeading();
    if (!text.regionMatches(true, 0, "BEGIN:VCALENDAR", 0, "BEGIN:VCALENDAR".length())) {
      throw new IOException("the response is not an iCalendar file; it may be a login page");
    }
    var builder = new Builder();
    try {
      new CalendarParserImpl()
          .parse(
              new UnfoldingReader(
                  new StringReader(text.replaceAll("[\r\n]++", "\r\n") + "\r\n"), true),
              builder);
    } catch (ParserException e) {
      throw new IOException(
          "the file is incomplete, invalid or too large near line " + e.getLineNo(), e);
    }
    return builder.open.getLast().children();
  }

  List<Property> all(String key) {
    return properties.stream().filter(each -> each.name().equals(key)).toList();
  }

  Optional<Property> find(String key) {
    return all(key).stream().findFirst();
  }

  /// The unescaped value of a property; empty if there is none.
  String text(String key) {
    return find(key)
        .map(each ->
            each.value().replaceAll("\\\\[nN]", " ").replaceAll("\\\\([,;\\\\])", "$1").strip())
        .orElse("");
  }

  private static final class Builder implements ContentHandler {
    private final Deque<Component> open = new ArrayDeque<>(List.of(new Component("")));
    private final Map<String, String> parameters = new HashMap<>();
    private String value = "";
    private int size;

    @Override
    public void startCalendar() {}

    @Override
    public void endCalendar() {}

    @Override
    public void startComponent(String name) {
      var child = new Component(name.toUpperCase(Locale.ROOT));
      open.getFirst().children().add(child);
      open.push(child);
      count();
    }

    @Override
    public void endComponent(String name) {
      open.pop();
    }

    @Override
    public void startProperty(String name) {
      parameters.clear();
      value = "";
    }

    @Override
    public void parameter(String name, String text) {
      parameters.put(
          name.toUpperCase(Locale.ROOT),
          decoded(Objects.requireNonNullElse(text, "").replace("\"", "")));
    }

    @Override
    public void propertyValue(String text) {
      value = text;
    }

    @Override
    public void endProperty(String name) {
      String key = name.toUpperCase(Locale.ROOT);
      if (USED.contains(key)) {
        open.getFirst().properties().add(new Property(key, Map.copyOf(parameters), decoded(value)));
        count();
      }
    }

    private void count() {
      if (++size > MAX_PROPERTIES || open.size() > MAX_DEPTH) {
        throw new IllegalArgumentException("too large");
      }
    }

    private static String decoded(String bytes) {
      return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8)
          .strip();
    }
  }
}
