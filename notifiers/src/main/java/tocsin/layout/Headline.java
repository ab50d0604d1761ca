package tocsin.layout;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.alert.Places;
import tocsin.labels.Labels;

/// Says how bad, what and where: `[CRITICAL] DiskFull on db1, db2 +3 in eu`.
final class Headline {
  /// A locked phone shows about two lines of 45 characters.
  private static final int MAX_LENGTH = 90;

  static final int MAX_NAME = 44;
  private static final int MAX_SEVERITY = 12;

  private static final List<String> SITES =
      List.of("cluster", "region", "datacenter", "site", "env", "environment");

  private Headline() {}

  /// Names the worst alert, and mentions the others as far as there is room.
  ///
  /// @param entries the worst first
  static String of(List<Entry> entries) {
    Entry worst = entries.getFirst();
    List<Entry> shown =
        entries.stream().filter(each -> each.isResolved() == worst.isResolved()).toList();
    List<Entry> alike = shown.stream().filter(each -> each.title().equals(worst.title())).toList();
    String what =
        (worst.isResolved() ? "[RESOLVED]" : severity(worst))
            + " "
            + (worst.title().isEmpty() ? "Alert" : Lines.one(worst.title(), MAX_NAME));
    String headline = what + where(alike, MAX_LENGTH - what.length());

    int others = shown.size() - alike.size();
    int resolved = entries.size() - shown.size();
    String ended = resolved == 0 ? "" : " (" + resolved + " resolved)";
    String counted =
        others == 0 ? "" : ", " + others + (others == 1 ? " other alert" : " other alerts");
    String rest = news(shown, worst).orElse(counted) + ended;
    String site = site(alike);
    for (String ending : List.of(site + rest, rest, counted + ended, counted)) {
      if (headline.length() + ending.length() <= MAX_LENGTH) {
        return headline + ending;
      }
    }
    return headline;
  }

  /// For example `[WARNING]`.
  static String severity(Entry entry) {
    String severity = entry.labels().get("severity").toUpperCase(Locale.ROOT);
    boolean saysNothing =
        severity.isBlank() || severity.equals("NONE") || severity.equals("RESOLVED");
    return "[" + (saysNothing ? "FIRING" : Lines.one(severity, MAX_SEVERITY)) + "]";
  }

  /// Names the alert that has caused this message, unless it has the name of the worst.
  private static Optional<String> news(List<Entry> shown, Entry worst) {
    return shown.stream()
        .filter(each -> each.change() == Entry.Change.NEW)
        .findFirst()
        .filter(each -> !each.title().equals(worst.title()))
        .map(each -> ", new: " + Lines.one(each.title(), MAX_NAME));
  }

  /// Names one place, or two short ones, and counts the other alerts. In a storm, no single place
  /// matters.
  private static String where(List<Entry> alerts, int room) {
    String count = alerts.size() == 1 ? "" : " ×" + alerts.size();
    Optional<Breakdown> storm =
        alerts.size() > Composer.STORM ? Breakdown.of(alerts) : Optional.empty();
    if (storm.isPresent()) {
      for (int parts = 2; parts > 0; parts--) {
        String divided = count + " (" + storm.get().largest(parts) + ")";
        if (divided.length() <= room) {
          return divided;
        }
      }
    }
    List<String> places =
        alerts.stream()
            .map(Headline::place)
            .filter(each -> !each.isBlank())
            .distinct()
            .limit(2)
            .toList();
    if (places.isEmpty()) {
      return count;
    }
    List<String> named =
        String.join(", ", places).length() <= room / 2 ? places : places.subList(0, 1);
    String rest = alerts.size() > named.size() ? " +" + (alerts.size() - named.size()) : "";
    return " on "
        + Lines.cut(String.join(", ", named), Math.max(8, room - rest.length() - 4))
        + rest;
  }

  private static String place(Entry entry) {
    return Lines.place(
        Places.withoutExporter(entry.alert().labels())
            .filter(name ->
                !name.equals("prometheus")
                    && !name.startsWith("tocsin_")
                    && !SITES.contains(name)));
  }

  private static String site(List<Entry> alerts) {
    Labels shared = Entry.sharedLabels(alerts);
    // The namespace of a host's alert is only that of its exporter.
    boolean isWorkload =
        !shared.get("job").contains("exporter")
            && !place(alerts.getFirst()).equals(shared.get("namespace"));
    return Stream.concat(SITES.stream(), isWorkload ? Stream.of("namespace") : Stream.empty())
        .filter(shared::has)
        .findFirst()
        .map(name -> " in " + Lines.one(shared.get(name), MAX_NAME))
        .orElse("");
  }
}
