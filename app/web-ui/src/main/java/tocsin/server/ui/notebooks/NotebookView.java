package tocsin.server.ui.notebooks;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.server.notebooks.Notebook;
import tocsin.server.notebooks.Notebook.CellKind;
import tocsin.server.notebooks.Revision;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Choice;

/// The model of a notebook's page.
///
/// @param version the stored version that saving replaces; empty if there is none
/// @param others stored revisions that saving would overwrite, besides the one being edited
record NotebookView(
    String id,
    String version,
    Notebook notebook,
    List<Choice> storages,
    String problem,
    Optional<Saved> saved,
    List<Saved> others) {
  /// A stored revision.
  record Saved(String author, Ago at, Notebook content) {
    static Saved of(Revision revision, Instant now) {
      return new Saved(
          revision.author(), Ago.of(revision.savedAt(), now), revision.notebook().orElseThrow());
    }
  }

  /// A cell in the editor.
  ///
  /// @param html the sanitized rendering of a text cell
  record CellView(
      String content, String html, boolean isText, boolean isThreshold, boolean isTable) {
    static CellView of(CellKind kind, String content) {
      return new CellView(
          content,
          kind == CellKind.TEXT ? Markdown.toHtml(content) : "",
          kind == CellKind.TEXT,
          kind == CellKind.THRESHOLD,
          kind == CellKind.TABLE);
    }
  }

  List<CellView> cellViews() {
    return notebook.cells().stream().map(cell -> CellView.of(cell.kind(), cell.content())).toList();
  }

  CellView blankQuery() {
    return CellView.of(CellKind.GRAPH, "");
  }

  CellView blankText() {
    return CellView.of(CellKind.TEXT, "");
  }

  boolean severalStorages() {
    return storages.size() > 1;
  }
}
