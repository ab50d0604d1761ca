package tocsin.server.ui.editor;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.server.configs.Change;
import tocsin.server.configs.History;
import tocsin.server.ui.page.Ago;

/// A version of a document, as the editor shows it.
///
/// @param overwrote whether it was written without knowing the previous version
/// @param lines its difference from another version
record VersionView(
    String id,
    Ago at,
    String author,
    boolean deleted,
    boolean current,
    boolean overwrote,
    List<DiffLine> lines) {
  /// All versions, each with its difference from the previous one.
  static List<VersionView> all(History history, Instant now) {
    return history.versions().stream()
        .map(each -> of(history, each, history.before(each), now))
        .toList();
  }

  static VersionView of(
      History history, Change version, Optional<Change> comparedWith, Instant now) {
    return new VersionView(
        version.id(),
        Ago.of(version.at(), now),
        version.author(),
        version.content().isEmpty(),
        version.id().equals(history.version()),
        history.isConcurrent(version),
        DiffLine.between(comparedWith.flatMap(Change::content), version.content()));
  }
}
