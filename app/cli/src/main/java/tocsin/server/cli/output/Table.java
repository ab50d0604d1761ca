package tocsin.server.cli.output;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Lays out columns like amtool: each cell is padded to its column's width plus two spaces. The
/// last cell of an open header is neither padded nor measured.
public final class Table {
  private final List<List<String>> lines = new ArrayList<>();
  private final boolean hasOpenHeader;

  public Table(String... header) {
    this(false, header);
  }

  private Table(boolean hasOpenHeader, String... header) {
    this.hasOpenHeader = hasOpenHeader;
    line(header);
  }

  static Table withOpenHeader(String... header) {
    return new Table(true, header);
  }

  /// Adds a line of values as their texts.
  public void values(Object... cells) {
    line(Stream.of(cells).map(Object::toString).toArray(String[]::new));
  }

  public void line(String... cells) {
    lines.add(Stream.of(cells).map(TerminalStream::oneLine).toList());
  }

  public void print(PrintStream out) {
    rows().forEach(row -> out.print(row + "\n"));
  }

  /// The padded lines, without their line ends.
  public List<String> rows() {
    var rows = new ArrayList<String>();
    int columns = lines.stream().mapToInt(List::size).max().orElse(0);
    int[] widths = new int[columns];
    for (int row = 0; row < lines.size(); row++) {
      for (int i = 0; i < padded(row); i++) {
        widths[i] = Math.max(widths[i], width(lines.get(row).get(i)));
      }
    }
    for (int row = 0; row < lines.size(); row++) {
      List<String> line = lines.get(row);
      var text = new StringBuilder();
      for (int i = 0; i < line.size(); i++) {
        int pad = i < padded(row) ? widths[i] + 2 - width(line.get(i)) : 0;
        text.append(line.get(i)).repeat(' ', pad);
      }
      rows.add(text.toString());
    }
    return rows;
  }

  /// How many cells of a line are padded.
  private int padded(int row) {
    int cells = lines.get(row).size();
    return hasOpenHeader && row == 0 ? cells - 1 : cells;
  }

  private static int width(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
