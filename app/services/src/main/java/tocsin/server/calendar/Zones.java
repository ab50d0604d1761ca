package tocsin.server.calendar;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import net.fortuna.ical4j.model.Recur;
import tocsin.server.calendar.Time.Zone;

/// Resolves the `TZID`s of one file: as an IANA name, by the file's `VTIMEZONE`, or as a Windows
/// name, in this order.
final class Zones {
  private static final Set<String> IANA = ZoneId.getAvailableZoneIds();
  private static final Map<String, String> WINDOWS = windowsNames();

  private final Map<String, Component> definitions = new HashMap<>();
  private final Map<String, Optional<Zone>> resolved = new HashMap<>();
  private final Rules rules;
  private final Instant until;

  /// Reads the definitions of a file, for times before `until`.
  Zones(List<Component> file, Rules rules, Instant until) {
    this.rules = rules;
    this.until = until;
    file.stream()
        .filter(each -> each.name().equals("VTIMEZONE") && !each.children().isEmpty())
        .forEach(each -> definitions.put(each.text("TZID").replace("\"", ""), each));
  }

  static Zone of(ZoneId id) {
    return wall -> wall.atZone(id).toInstant();
  }

  /// Empty for a zone that is defined nowhere.
  Optional<Zone> find(String name) {
    return resolved.computeIfAbsent(
        name,
        _ ->
            named(name)
                .or(() -> Optional.ofNullable(definitions.get(name)).map(this::defined))
                .or(() -> named(WINDOWS.getOrDefault(withoutOffset(name), ""))));
  }

  private static Optional<Zone> named(String name) {
    return Optional.of(name).filter(IANA::contains).map(ZoneId::of).map(Zones::of);
  }

  private Zone defined(Component definition) {
    // By the wall time from which an offset applies. As in the JDK, a skipped or repeated time
    // has the offset before the change.
    var offsets = new TreeMap<LocalDateTime, ZoneOffset>();
    for (Component observance : definition.children()) {
      var before = ZoneOffset.of(observance.text("TZOFFSETFROM"));
      var after = ZoneOffset.of(observance.text("TZOFFSETTO"));
      Time start = Time.parse(observance.text("DTSTART"), of(before));
      var changes = new ArrayList<>(List.of(start.wall()));
      observance
          .all("RRULE")
          .forEach(rule ->
              changes.addAll(
                  rules.expand(
                      rule.value(), start, Instant.EPOCH, until.plus(Duration.ofDays(366)))));
      observance.all("RDATE").stream()
          .flatMap(dates -> Stream.of(dates.value().split(",", -1)))
          .forEach(date -> changes.add(Time.parse(date, start.zone()).wall()));
      int gap = Math.max(0, after.getTotalSeconds() - before.getTotalSeconds());
      changes.forEach(wall -> offsets.put(wall.plusSeconds(gap), after));
    }
    return wall ->
        wall.toInstant(
            Objects.requireNonNullElse(offsets.floorEntry(wall), offsets.firstEntry()).getValue());
  }

  /// Outlook's display names start with `(UTC+01:00)` or `(GMT+01:00)`.
  private static String withoutOffset(String name) {
    return name.replaceFirst("^\\((UTC|GMT)[^)]*\\)\\s*", "").replace("&", "and");
  }

  /// ical4j's table has lines such as `Hawaiian Standard Time;(UTC-10:00) Hawaii=US/Hawaii`.
  private static Map<String, String> windowsNames() {
    var names = new HashMap<String, String>();
    try (InputStream table =
        Objects.requireNonNull(
            Recur.class.getResourceAsStream(
                "/net/fortuna/ical4j/transform/compliance/msTimezones"))) {
      new String(table.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .map(line -> line.split("[;=]", -1))
          .filter(parts -> parts.length == 3)
          .forEach(parts -> {
            names.put(parts[0].strip(), parts[2].strip());
            names.put(withoutOffset(parts[1].strip()), parts[2].strip());
          });
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    // The table has these wrong.
    names.put("UTC-11", "Etc/GMT+11");
    names.put("US Eastern Standard Time", "America/Indiana/Indianapolis");
    names.put("Mountain Standard Time (Mexico)", "America/Mazatlan");
    names.put("Central Asia Standard Time", "Asia/Bishkek");
    names.put("Bangladesh Standard Time", "Asia/Dhaka");
    return names;
  }
}
