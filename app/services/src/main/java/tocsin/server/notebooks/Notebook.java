package tocsin.server.notebooks;

import java.util.List;

/// Query and text cells over one time range. Times and durations are kept as they were entered.
///
/// @param end empty for the time of viewing
/// @param storage empty for the default
/// @param series a selector that limits the series shown; may be empty
/// @param fired a time that graphs mark; may be empty
public record Notebook(
    String title,
    String range,
    String end,
    String storage,
    String series,
    String fired,
    List<Cell> cells) {
  public Notebook {
    cells = List.copyOf(cells);
  }

  /// How a cell is shown. The names are stored.
  public enum CellKind {
    TEXT,
    GRAPH,
    /// A graph of both sides of a comparison.
    THRESHOLD,
    TABLE
  }

  /// Markdown or a PromQL expression.
  public record Cell(CellKind kind, String content) {}
}
