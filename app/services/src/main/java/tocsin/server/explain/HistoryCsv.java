package tocsin.server.explain;

import java.io.IOException;
import java.io.Writer;
import java.util.regex.Pattern;
import tocsin.history.Event;

/// Writes a search of the history for a spreadsheet, with one row for each alert of each event.
public final class HistoryCsv {
  private static final int PAGE = 5_000;

  /// A spreadsheet would take such a cell for a formula, a number or a date.
  private static final Pattern NOT_TEXT = Pattern.compile("\\s*[=+@\\-.\\d].*", Pattern.DOTALL);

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
                    event.at().toString(),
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
