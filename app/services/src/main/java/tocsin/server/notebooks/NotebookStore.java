package tocsin.server.notebooks;

import com.google.common.hash.Hashing;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.loop.SerialWrites;
import tocsin.replica.MapSchema;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.replica.WriteResult;

/// The notebooks of the cluster. Methods may be called from any thread.
///
/// A write names the version that it is based on, and is refused if this member has another. Writes
/// that members accept concurrently are all kept, until a later write replaces them.
public final class NotebookStore {
  public static final int MAX_NOTEBOOKS = 500;

  /// Keeps one team from using up [#MAX_NOTEBOOKS].
  public static final int MAX_PER_SCOPE = 100;

  public static final int MAX_CELLS = 100;
  public static final int MAX_BYTES = 64 << 10;
  private static final int MAX_TITLE = 200;
  private static final MapSchema<String, List<Revision>> SCHEMA = NotebookSchema.MAP;

  private final ReplicatedMap<String, List<Revision>> map;
  private final EventLoop loop;
  private final String member;
  private final SerialWrites writes = new SerialWrites();

  /// Opens the map. Call this on `loop`.
  public NotebookStore(Replication replication, EventLoop loop, String member) {
    this.map = replication.open(SCHEMA, loop);
    this.loop = loop;
    this.member = member;
  }

  /// The state of a notebook.
  ///
  /// @param id the text of its [NotebookKey]
  /// @param revisions newest first: none if it does not exist, several after concurrent saves
  public record Stored(String id, List<Revision> revisions) {
    public NotebookKey key() {
      return NotebookKey.parse(id);
    }

    /// Identifies this state; empty if the notebook does not exist.
    public String version() {
      return revisions.isEmpty()
          ? ""
          : Hashing.sha256().hashBytes(SCHEMA.values().encode(revisions)).toString();
    }
  }

  /// The result of a write.
  public sealed interface Outcome {
    /// The write is durable.
    record Written() implements Outcome {}

    /// The notebook has changed since the version that the write was based on.
    record Conflict(Stored current) implements Outcome {}

    /// A limit or the disk refused the write.
    record Rejected(String reason) implements Outcome {}
  }

  public CompletableFuture<Stored> get(String id) {
    return loop.ask(() -> stored(id));
  }

  /// The keys with an ID, also of notebooks that were deleted recently.
  public CompletableFuture<List<NotebookKey>> keys(String id) {
    return loop.ask(() -> {
      var keys = new TreeSet<String>();
      map.forEach((key, _) -> keys.add(key));
      return keys.stream()
          .filter(key -> key.startsWith(id))
          .map(NotebookKey::parse)
          .filter(key -> key.id().equals(id))
          .toList();
    });
  }

  public CompletableFuture<List<Stored>> list() {
    return loop.ask(this::existing);
  }

  /// Saves a notebook, or deletes it if `notebook` is empty.
  public CompletableFuture<Outcome> write(
      String id, String baseVersion, Optional<Notebook> notebook, String author) {
    return loop.ask(() -> writes.run(() -> writeOnLoop(id, baseVersion, notebook, author)))
        .thenCompose(written -> written);
  }

  private CompletionStage<Outcome> writeOnLoop(
      String id, String baseVersion, Optional<Notebook> notebook, String author) {
    Stored current = stored(id);
    if (notebook.isEmpty() && current.revisions().isEmpty()) {
      return CompletableFuture.completedFuture(new Outcome.Written());
    }
    if (!current.version().equals(baseVersion)) {
      return CompletableFuture.completedFuture(new Outcome.Conflict(current));
    }
    Optional<String> violation = notebook.flatMap(each -> violation(each, current));
    if (violation.isPresent()) {
      return CompletableFuture.completedFuture(new Outcome.Rejected(violation.get()));
    }
    var revision =
        new Revision(nextClock(id), author, loop.now().truncatedTo(ChronoUnit.MILLIS), notebook);
    return map.write(id, List.of(revision))
        .thenApply(result ->
            result instanceof WriteResult.Failed(String reason)
                ? new Outcome.Rejected("The change is not durable: " + reason)
                : new Outcome.Written());
  }

  /// Counters follow the wall clock, so that a member that lost its disk does not reuse one.
  private Map<String, Long> nextClock(String id) {
    var clock = new HashMap<String, Long>();
    for (Revision revision : map.get(id).orElse(List.of())) {
      revision.clock().forEach((name, counter) -> clock.merge(name, counter, Math::max));
    }
    clock.put(member, Math.max(clock.getOrDefault(member, 0L) + 1, loop.now().toEpochMilli()));
    return clock;
  }

  private Optional<String> violation(Notebook notebook, Stored current) {
    if (notebook.title().isBlank() || notebook.title().length() > MAX_TITLE) {
      return Optional.of("The title must have 1 to " + MAX_TITLE + " characters.");
    }
    if (notebook.cells().size() > MAX_CELLS) {
      return Optional.of("A notebook can have at most " + MAX_CELLS + " cells.");
    }
    if (NotebookSchema.size(notebook) > MAX_BYTES) {
      return Optional.of("A notebook can hold at most " + (MAX_BYTES >> 10) + " KiB of text.");
    }
    boolean isNew = current.revisions().isEmpty();
    Optional<Scope> scope = current.key().scope();
    if (isNew
        && scope.isPresent()
        && existing().stream().filter(each -> each.key().scope().equals(scope)).count()
            >= MAX_PER_SCOPE) {
      return Optional.of(
          "The limit of %d notebooks for %s is reached. Delete one first."
              .formatted(MAX_PER_SCOPE, scope.get()));
    }
    return isNew && existing().size() >= MAX_NOTEBOOKS
        ? Optional.of("The limit of " + MAX_NOTEBOOKS + " notebooks is reached. Delete one first.")
        : Optional.empty();
  }

  /// Leaves out deletions, so a save survives a concurrent deletion.
  private Stored stored(String id) {
    return new Stored(
        id,
        map.get(id).orElse(List.of()).stream()
            .filter(each -> each.notebook().isPresent())
            .toList());
  }

  private List<Stored> existing() {
    var all = new ArrayList<Stored>();
    map.forEach((id, _) -> all.add(stored(id)));
    all.removeIf(each -> each.revisions().isEmpty());
    return all;
  }
}
