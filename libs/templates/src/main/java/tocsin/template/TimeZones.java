package tocsin.template;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Map;

/// Resolves the time zone names of configuration files and templates.
public final class TimeZones {
  /// IANA names that Java's database omits, with their equivalents.
  private static final Map<String, String> ALIASES =
      Map.of(
          "EST",
          "America/Panama",
          "MST",
          "America/Phoenix",
          "HST",
          "Pacific/Honolulu",
          "ROC",
          "Asia/Taipei",
          "Factory",
          "Etc/UTC");

  private TimeZones() {}

  /// Resolves an IANA name, `Local`, or any ID that Java accepts. An empty name means UTC.
  ///
  /// @throws java.time.DateTimeException if the name is unknown
  public static ZoneId of(String name) {
    return switch (name) {
      case "", "UTC" -> ZoneOffset.UTC;
      case "Local" -> ZoneId.systemDefault();
      default -> ZoneId.of(name.replaceFirst("^posix/", ""), ALIASES);
    };
  }
}
