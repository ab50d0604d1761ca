package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.BiFunction;
import tocsin.loop.EventLoop;
import tocsin.loop.SerialWrites;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.silence.RecurringEntry.Status;

/// Stores recurring silences, and creates an ordinary silence for the current and the next window
/// of each. Every member does so with the same IDs, so there is no leader to fail. Confined to the
/// pipeline's loop.
public final class RecurringSilences {
  /// The maximum number of recurring silences.
  public static final int LIMIT = 1_000;

  /// Shorter than any window, so the next occurrence exists before it starts.
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(20);

  private static final Duration LOOKAHEAD = Duration.ofDays(35);

  private final ReplicatedMap<String, RecurringEntry> map;
  private final EventLoop loop;
  private final Silences silences;
  private final BiFunction<String, Silence, CompletionStage<Void>> onSaved;
  private List<RecurringSilence> configured = List.of();

  /// The checks that will still apply the file. Start-up does not wait for this map, so the peers'
  /// entries may arrive after the first.
  private int checksWithFile;

  private boolean started;
  private final SerialWrites changes = new SerialWrites();

  /// The result of a change.
  public enum Result {
    /// The change is durable.
    DONE,
    /// No recurring silence has the name.
    NOT_FOUND,
    /// The name is taken.
    EXISTS,
    /// It is defined in `tocsin.yml`.
    READ_ONLY,
    /// There are already [#LIMIT] recurring silences.
    FULL
  }

  /// Opens the map.
  ///
  /// @param onSaved gets the name and first occurrence of each definition that a user saves
  public RecurringSilences(
      Replication replication,
      EventLoop loop,
      Silences silences,
      BiFunction<String, Silence, CompletionStage<Void>> onSaved) {
    this.map = replication.open(RecurringSchema.MAP, loop);
    this.loop = loop;
    this.silences = silences;
    this.onSaved = onSaved;
  }

  /// Starts scheduling. Call it once the cluster has settled.
  public void start() {
    started = true;
    checksWithFile = 2;
    check();
  }

  private void check() {
    loop.after(CHECK_INTERVAL, this::check);
    if (checksWithFile > 0) {
      checksWithFile--;
      applyFile();
    }
    reconcile(all(), "");
  }

  /// Sets the definitions of `tocsin.yml`. They replace those of the file that any member loaded
  /// before.
  public void use(List<RecurringSilence> definitions) {
    configured = List.copyOf(definitions);
    if (started) {
      applyFile();
      reconcile(all(), "");
    }
  }

  private void applyFile() {
    var names = new HashSet<String>();
    for (RecurringSilence definition : configured) {
      names.add(definition.name());
      if (!isStored(definition, Status.FILE)) {
        writeFromFile(revise(definition, Status.FILE));
      }
    }
    for (RecurringEntry entry : all()) {
      if (entry.status() == Status.FILE && !names.contains(entry.definition().name())) {
        writeFromFile(revise(entry.definition(), Status.DELETED));
      }
    }
  }

  /// After a disk error, the next check tries again.
  private void writeFromFile(RecurringEntry entry) {
    put(entry)
        .whenComplete((_, error) -> {
          if (error != null) {
            checksWithFile = 1;
          } else {
            reconcile(stored(entry), "");
          }
        });
  }

  /// The current version of an entry, unless it is deleted.
  private List<RecurringEntry> stored(RecurringEntry entry) {
    return map
        .get(entry.definition().name())
        .filter(each -> each.status() != Status.DELETED)
        .stream()
        .toList();
  }

  /// All recurring silences, sorted by name.
  public List<RecurringEntry> all() {
    var all = new TreeMap<String, RecurringEntry>();
    map.forEach(all::put);
    return all.values().stream().filter(entry -> entry.status() != Status.DELETED).toList();
  }

  /// Why the team of a definition can have no further silence; empty if it can, or if the
  /// definition replaces one with the same matchers.
  public Optional<String> overTeamLimit(RecurringSilence definition) {
    boolean replaces =
        map.get(definition.name())
            .filter(old ->
                old.status() != Status.DELETED
                    && old.definition().matchers().equals(definition.matchers()))
            .isPresent();
    return replaces
        ? Optional.empty()
        : silences.overTeamLimit(definition.matchers(), Optional.empty());
  }

  /// Stores a definition that has passed [RecurringSilence#problem].
  ///
  /// @param replace whether it may replace one with the same name
  public CompletionStage<Result> save(RecurringSilence definition, boolean replace) {
    return changes.run(() -> saveNow(definition, replace));
  }

  private CompletionStage<Result> saveNow(RecurringSilence definition, boolean replace) {
    Status status = map.get(definition.name()).map(RecurringEntry::status).orElse(Status.DELETED);
    if (isStored(definition, Status.API)) {
      return CompletableFuture.completedFuture(Result.DONE);
    }
    return switch (status) {
      case FILE -> CompletableFuture.completedFuture(Result.READ_ONLY);
      case API -> replace ? store(definition) : CompletableFuture.completedFuture(Result.EXISTS);
      case DELETED ->
          all().size() < LIMIT ? store(definition) : CompletableFuture.completedFuture(Result.FULL);
    };
  }

  private CompletionStage<Result> store(RecurringSilence definition) {
    RecurringEntry entry = revise(definition, Status.API);
    return put(entry)
        .thenCompose(_ -> follow(List.of(entry), ""))
        .thenCompose(_ -> announce(entry))
        .thenApply(_ -> Result.DONE);
  }

  /// Never fails, because the definition is already stored. After a disk error, the next check
  /// reconciles again.
  private CompletionStage<Boolean> follow(List<RecurringEntry> entries, String user) {
    return reconcile(entries, user).handle((_, error) -> error == null);
  }

  private CompletionStage<Void> announce(RecurringEntry entry) {
    return entry
        .definition()
        .upcoming(loop.now())
        .findFirst()
        .map(first -> onSaved.apply(entry.definition().name(), entry.occurrence(first)))
        .orElseGet(() -> CompletableFuture.completedFuture(null));
  }

  /// Deletes a recurring silence, and expires its occurrences in the name of the user.
  public CompletionStage<Result> delete(String name, String user) {
    return changes.run(() -> deleteNow(name, user));
  }

  private CompletionStage<Result> deleteNow(String name, String user) {
    RecurringEntry entry = map.get(name).orElse(null);
    if (entry == null || entry.status() == Status.DELETED) {
      return CompletableFuture.completedFuture(Result.NOT_FOUND);
    }
    if (entry.status() == Status.FILE) {
      return CompletableFuture.completedFuture(Result.READ_ONLY);
    }
    return put(revise(entry.definition(), Status.DELETED))
        .thenCompose(_ -> follow(List.of(), user))
        .thenApply(_ -> Result.DONE);
  }

  private boolean isStored(RecurringSilence definition, Status status) {
    return map.get(definition.name())
        .filter(entry -> entry.status() == status && entry.definition().equals(definition))
        .isPresent();
  }

  private RecurringEntry revise(RecurringSilence definition, Status status) {
    long revision = map.get(definition.name()).map(RecurringEntry::revision).orElse(0L);
    return new RecurringEntry(definition, status, revision + 1, loop.now(), Instant.EPOCH);
  }

  private CompletionStage<Void> put(RecurringEntry entry) {
    return map.put(entry.definition().name(), entry);
  }

  /// Creates the occurrences of `entries`, then expires all superseded ones. In this order an edit
  /// leaves no gap.
  private CompletionStage<Void> reconcile(List<RecurringEntry> entries, String user) {
    var writes = new ArrayList<CompletableFuture<?>>();
    entries.forEach(entry -> writes.add(schedule(entry).toCompletableFuture()));
    if (map.size() > 0) {
      silences.all().stream()
          .filter(this::isSuperseded)
          .forEach(each -> writes.add(silences.expire(each.id(), user).toCompletableFuture()));
    }
    return CompletableFuture.allOf(writes.toArray(CompletableFuture[]::new));
  }

  private boolean isSuperseded(Silence silence) {
    String name = silence.annotations().get(RecurringEntry.NAME_ANNOTATION);
    return name != null
        && silence.state(loop.now()) != Silence.State.EXPIRED
        && map.get(name).filter(entry -> entry.supersedes(silence)).isPresent();
  }

  private CompletionStage<Void> schedule(RecurringEntry entry) {
    List<Silence> due =
        currentAndNext(entry.definition().schedule()).stream()
            .filter(window -> window.end().isAfter(entry.scheduledUntil()))
            .map(entry::occurrence)
            .toList();
    if (due.isEmpty()) {
      return CompletableFuture.completedFuture(null);
    }
    return silences.adopt(due).thenCompose(_ -> markScheduled(entry, due.getLast().endsAt()));
  }

  private CompletionStage<Void> markScheduled(RecurringEntry entry, Instant until) {
    boolean unchanged = map.get(entry.definition().name()).equals(Optional.of(entry));
    return unchanged
        ? put(entry.withScheduledUntil(until))
        : CompletableFuture.completedFuture(null);
  }

  private List<SilenceWindows.Window> currentAndNext(SilenceWindows schedule) {
    Instant now = loop.now();
    List<SilenceWindows.Window> windows = schedule.windows(now, LOOKAHEAD).limit(2).toList();
    return windows.size() == 2 && windows.getFirst().start().isAfter(now)
        ? windows.subList(0, 1)
        : windows;
  }
}
