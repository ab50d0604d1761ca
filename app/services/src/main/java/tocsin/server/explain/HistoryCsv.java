package tocsin.server.explain;

import java.io.IOException;
import java.io.Writer;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.regex.Pattern;
import tocsin.history.Event;

/// Writes a search of the history for a spreadsheet, with one row for each alert of each event.
public final class HistoryCsv {
  private static final int PAGE = 5_000;

  /// A spreadsheet would take such a cell for a formula, a number, a date or a truth value.
  private static final Pattern NOT_TEXT =
      Pattern.compile(
          "\\s*([=+@\\-.(\\p{Sc}\\d].*|true|false|(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*\\W*\\d.*)",
          Pattern.DOTALL | Pattern.CASE_INSENSITIVE);

  /// Spreadsheets take no time with a zone for a date.
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

  private HistoryCsv() {}

  /// Newest first. It begins with a byte order mark, without which Excel garbles accents.
  public static void write(HistorySearch search, Writer out) throws IOException {
    out.write("\ufefftime,event,status,alert,place,labels,receiver,member,detail\r\n");
    for (String warning : search.warnings()) {
      row(out, "", "incomplete", "", "", "", "", "", "", warning);
    }
    String cursor = "";
    do {
      cursor =
          search.visitByAlert(
              cursor,
              PAGE,
              (line, labels) -> {
                Event event = line.event();
                row(
                    out,
                    TIME.format(event.at()),
                    line.title(),
                    line.status(),
                    line.alertName(),
                    line.place(),
                    labels.isEmpty() ? "" : labels.toString(),
                    event.receiver(),
                    line.host(),
                    line.summary());
              });
    } while (!cursor.isEmpty());
  }

  private static void row(Writer out, String time, String... texts) throws IOException {
    out.write(time);
    for (String text : texts) {
      out.write(
          ",\""
              + (NOT_TEXT.matcher(text).matches() ? "'" : "")
              + text.replace("\"", "\"\"")
              + "\"");
    }
    out.write("\r\n");
  }
}
