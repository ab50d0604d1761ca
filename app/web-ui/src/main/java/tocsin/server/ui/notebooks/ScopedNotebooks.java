package tocsin.server.ui.notebooks;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.server.http.RequestScope;
import tocsin.server.notebooks.Notebook;
import tocsin.server.notebooks.NotebookKey;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.notebooks.NotebookStore.Outcome;
import tocsin.server.notebooks.NotebookStore.Stored;

/// The notebooks of the current request's scope, by ID. A new one belongs to the scope in which it
/// is first saved, and keeps it. Methods block.
public record ScopedNotebooks(NotebookStore store) {
  List<Stored> list() {
    Optional<Scope> scope = RequestScope.current();
    return store.list().join().stream().filter(each -> each.key().isWithin(scope)).toList();
  }

  int limit() {
    return RequestScope.current().isPresent()
        ? NotebookStore.MAX_PER_SCOPE
        : NotebookStore.MAX_NOTEBOOKS;
  }

  Stored get(String id) {
    return key(id)
        .map(key -> store.get(key.text()).join())
        .orElseGet(() -> new Stored(id, List.of()));
  }

  /// Saves a notebook, or deletes it if `notebook` is empty.
  Outcome write(String id, String baseVersion, Optional<Notebook> notebook, String author) {
    return key(id)
        .map(key -> store.write(key.text(), baseVersion, notebook, author).join())
        .orElseGet(() ->
            notebook.isEmpty()
                ? new Outcome.Written()
                : new Outcome.Rejected("This notebook cannot be saved here. Save a copy."));
  }

  /// Empty if the ID is taken outside the scope. A second notebook with that ID would hide the
  /// first from unconfined users.
  private Optional<NotebookKey> key(String id) {
    Optional<Scope> scope = RequestScope.current();
    List<NotebookKey> keys = store.keys(id).join();
    return keys.isEmpty()
        ? Optional.of(new NotebookKey(id, scope))
        : keys.stream().filter(key -> key.isWithin(scope)).findFirst();
  }
}
