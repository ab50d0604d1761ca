package tocsin.server.member.services;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.server.member.environment.LoopCalls;
import tocsin.server.notebooks.Notebook;
import tocsin.server.notebooks.NotebookKey;
import tocsin.server.notebooks.NotebookStore;
import tocsin.server.notebooks.NotebookStore.Outcome;
import tocsin.server.notebooks.NotebookStore.Stored;

/// The notebooks of a scope, by ID. A new one belongs to the scope in which it is first saved, and
/// keeps it.
public final class NotebookService {
  private final NotebookStore store;

  NotebookService(NotebookStore store) {
    this.store = store;
  }

  public List<Stored> list(Optional<Scope> scope) throws InterruptedException {

    return LoopCalls.await(store.list()).stream()
        .filter(each -> each.key().isWithin(scope))
        .toList();
  }

  public int limit(Optional<Scope> scope) {
    return scope.isPresent() ? NotebookStore.MAX_PER_SCOPE : NotebookStore.MAX_NOTEBOOKS;
  }

  public Stored get(Optional<Scope> scope, String id) throws InterruptedException {
    Optional<NotebookKey> key = key(scope, id);
    return key.isEmpty() ? new Stored(id, List.of()) : LoopCalls.await(store.get(key.get().text()));
  }

  /// Saves a notebook, or deletes it if `notebook` is empty.
  public Outcome write(
      Optional<Scope> scope,
      String id,
      String baseVersion,
      Optional<Notebook> notebook,
      String author)
      throws InterruptedException {
    Optional<NotebookKey> key = key(scope, id);
    if (key.isPresent()) {
      return LoopCalls.await(store.write(key.get().text(), baseVersion, notebook, author));
    }
    return notebook.isEmpty()
        ? new Outcome.Written()
        : new Outcome.Rejected("This notebook cannot be saved here. Save a copy.");
  }

  /// Empty if the ID is taken outside the scope. A second notebook with that ID would hide the
  /// first from unconfined users.
  private Optional<NotebookKey> key(Optional<Scope> scope, String id) throws InterruptedException {

    List<NotebookKey> keys = LoopCalls.await(store.keys(id));
    return keys.isEmpty()
        ? Optional.of(new NotebookKey(id, scope))
        : keys.stream().filter(key -> key.isWithin(scope)).findFirst();
  }
}
