package tocsin.server.cli.alert;

import java.io.PrintStream;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;
import tocsin.server.cli.output.TerminalStream;
import tocsin.server.replay.TimeInput;
import tocsin.template.TimeZones;

/// Prints sentences from the server with their times in one zone, and parses times in that zone.
final class ReportPrinter {
  private static final Pattern TIME =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?Z");

  private final PrintStream out;
  private final Output output;
  private final ZonedDateTime now;

  ReportPrinter(Globals globals, String zone) {
    this.output = globals.format();
    this.out = globals.streams().out();
    try {
      this.now = Instant.now().atZone(TimeZones.of(zone));
    } catch (DateTimeException e) {
      throw new CommandException("--time-zone: " + e.getMessage());
    }
  }

  String zone() {
    return now.getZone().getId();
  }

  /// The request parameter for a time flag of the same name.
  Map.Entry<String, String> parameter(String name, String typed) {
    try {
      return Map.entry(name, TimeInput.parse(typed, now.toInstant(), now.getZone()).toString());
    } catch (IllegalArgumentException e) {
      throw new CommandException("--" + name + ": " + e.getMessage());
    }
  }

  /// Shortens the RFC 3339 times in a text. Today's have no date.
  String local(String text) {
    return TIME.matcher(text)
        .replaceAll(found -> {
          try {
            ZonedDateTime time = Instant.parse(found.group()).atZone(now.getZone());
            String pattern =
                time.toLocalDate().equals(now.toLocalDate())
                    ? "HH:mm:ss z"
                    : "uuuu-MM-dd HH:mm:ss z";
            return DateTimeFormatter.ofPattern(pattern, Locale.ENGLISH)
                .format(time)
                .replaceFirst(" Z$", " UTC");
          } catch (DateTimeException _) {
            return found.group();
          }
        });
  }

  /// The time of an event, as `--date.format` asks.
  String date(Instant at) {
    return output.date(DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(at.atZone(now.getZone())));
  }

  void line(String text) {
    out.print(TerminalStream.oneLine(local(text)) + "\n");
  }

  void table(Table table) {
    line("");
    table.print(out);
  }
}
