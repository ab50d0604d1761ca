package tocsin.server.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.hash.Hashing;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;

/// Keeps the histories of documents in a replicated map. Methods may be called from any thread, and
/// none blocks.
///
/// A write is logged, then applied here, then sent to all live peers. It is acknowledged once they
/// have applied it too. The next write can start once this one is applied here, so that each is
/// checked against all earlier ones, while several wait for peers together.
public final class ConfigStore {
  private final ReplicatedMap<DocumentKey, History> map;
  private final EventLoop loop;
  private final String member;
  private final Capacity capacity;
  private final NavigableMap<DocumentKey, History> histories = new ConcurrentSkipListMap<>();
  private final Map<Tenant, Usage> usage = new ConcurrentHashMap<>();
  private final List<BiConsumer<DocumentKey, Optional<Content>>> watchers = new ArrayList<>();
  private volatile Usage total = Usage.NONE;

  /// The write that is not yet applied. Confined to the loop.
  private @Nullable Pending pending;

  private record Pending(DocumentKey key, Change change, CompletableFuture<Void> applied) {}

  /// The limits of current versions in bytes. Earlier versions, which are only text, may take four
  /// times as much.
  public record Capacity(long ofTenant, long ofAll) {
    private static final int EARLIER_FACTOR = 4;

    /// The bytes that a tenant may still add. Beyond the limit of all there is a reserve of half as
    /// much, of which a tenant may hold a quarter of what it leaves free. So large tenants cannot
    /// shut out small ones.
    private long room(long factor, long own, long all) {
      long shared = factor * ofAll - all;
      return Math.min(
          factor * ofTenant - own, Math.max(shared, (shared + factor * ofAll / 2) / 4 - own));
    }

    /// A running rule takes many times the memory of its text.
    public static Capacity ofHeap(long bytes) {
      return new Capacity(bytes / 128, bytes / 64);
    }
  }

  /// Opens the map. Call this on `loop`.
  public ConfigStore(Replication replication, EventLoop loop, String member, Capacity capacity) {
    this.map = replication.open(HistorySchema.MAP, loop);
    this.loop = loop;
    this.member = member;
    this.capacity = capacity;
    map.forEach((key, history) -> changed(key, Optional.empty(), Optional.of(history)));
    map.watch(this::changed);
  }

  /// Reports all documents, and then each change of content before the write is acknowledged. Call
  /// this on the loop.
  void watch(BiConsumer<DocumentKey, Optional<Content>> watcher) {
    histories.forEach((key, history) -> watcher.accept(key, history.content()));
    watchers.add(watcher);
  }

  private void changed(DocumentKey key, Optional<History> before, Optional<History> after) {
    Usage growth =
        after.map(Usage::of).orElse(Usage.NONE).minus(before.map(Usage::of).orElse(Usage.NONE));
    total = total.plus(growth);
    usage.merge(key.tenant(), growth, Usage::plus);
    usage.remove(key.tenant(), Usage.NONE);
    after.ifPresentOrElse(history -> histories.put(key, history), () -> histories.remove(key));
    Optional<Content> content = after.flatMap(History::content);
    if (!content.equals(before.flatMap(History::content))) {
      watchers.forEach(watcher -> watcher.accept(key, content));
    }
    if (pending != null
        && pending.key().equals(key)
        && history(key).versions().contains(pending.change())) {
      pending.applied().complete(null);
      pending = null;
    }
  }

  /// The versions of a document; none if it was never stored.
  public History history(DocumentKey key) {
    return histories.getOrDefault(key, History.NONE);
  }

  /// A tenant's documents in the order of their keys, with those that were deleted.
  Stream<Map.Entry<DocumentKey, History>> histories(Tenant tenant) {
    // No name has this character, so the key follows all of the tenant's.
    DocumentKey next = DocumentKey.alertmanager(new Tenant(tenant.name() + '\0'));
    return histories.subMap(DocumentKey.alertmanager(tenant), next).entrySet().stream();
  }

  /// The tenants that have documents.
  Set<Tenant> tenants() {
    return Set.copyOf(usage.keySet());
  }

  boolean hasDocuments(Tenant tenant) {
    return usage.containsKey(tenant);
  }

  /// The size of everything stored.
  public Usage usage() {
    return total;
  }

  /// A write in progress. If it is refused, both stages fail with a [ConfigException].
  ///
  /// @param applied completes once it is durable and visible on this member
  /// @param acknowledged completes once the live peers have it too
  public record Write(CompletableFuture<Void> applied, CompletableFuture<Change> acknowledged) {}

  /// Stores a document, or deletes it if `content` is empty. The previous write must have been
  /// applied or refused.
  ///
  /// @param base the [History#version] that must still be current; empty to overwrite any
  public Write write(
      DocumentKey key, Optional<Content> content, String author, Optional<String> base) {
    return write(List.of(key), content, author, base);
  }

  /// Makes the same change to one or more documents. The disk takes all or none.
  Write write(
      List<DocumentKey> keys, Optional<Content> content, String author, Optional<String> base) {
    var applied = new CompletableFuture<Void>();
    CompletableFuture<Change> acknowledged =
        loop.ask(
                () -> {
                  ReplicatedMap.Writes<DocumentKey, History> batch = map.writes();
                  List<Change> changes =
                      keys.stream().map(key -> add(batch, key, content, author, base)).toList();
                  pending = new Pending(keys.getLast(), changes.getLast(), applied);
                  return batch.done().handle((_, failure) -> stored(changes.getLast(), failure));
                })
            .thenCompose(stage -> stage);
    return new Write(applied.runAfterEither(acknowledged, () -> {}), acknowledged);
  }

  private Change add(
      ReplicatedMap.Writes<DocumentKey, History> batch,
      DocumentKey key,
      Optional<Content> content,
      String author,
      Optional<String> base) {
    History before = history(key);
    if (base.filter(version -> !version.equals(before.version())).isPresent()) {
      throw new ConfigException(
          ConfigException.Kind.CONFLICT,
          "it has been changed meanwhile, to version " + before.version());
    }
    Change change = next(before, content, author);
    batch.put(key, fitted(key.tenant(), before, change));
    return change;
  }

  private static Change stored(Change change, @Nullable Throwable failure) {
    if (failure != null) {
      throw ConfigException.unavailable(
          "writing to disk failed: " + Throwables.getRootCause(failure).getMessage());
    }
    return change;
  }

  /// Writing what is stored adds no version. It is still a write, because it must win against a
  /// change that has not reached this member.
  private Change next(History before, Optional<Content> content, String author) {
    Instant now = loop.now().truncatedTo(ChronoUnit.MILLIS);
    long sequence =
        Math.max(now.toEpochMilli(), before.newest().map(Change::sequence).orElse(0L) + 1);
    String id = Hashing.sha256().hashString(sequence + member, UTF_8).toString().substring(0, 10);
    return before
        .newest()
        .filter(old -> old.content().equals(content))
        .map(old ->
            new Change(old.id(), sequence, old.replaces(), old.author(), old.at(), old.content()))
        .orElseGet(() -> new Change(id, sequence, before.version(), author, now, content));
  }

  /// What to merge into the history. If earlier versions have filled their room, this document
  /// loses its oldest.
  private History fitted(Tenant tenant, History before, Change change) {
    var added = new History(List.of(change), before.floor());
    Usage growth = Usage.of(before.merge(added)).minus(Usage.of(before));
    Usage own = usage.getOrDefault(tenant, Usage.NONE).plus(growth);
    Usage all = total.plus(growth);
    if (growth.current() > 0 && own.current() > capacity.ofTenant()) {
      throw ConfigException.invalid(
          "the tenant %s has reached the limit of %d bytes of stored configuration"
              .formatted(tenant, capacity.ofTenant()));
    }
    if (growth.current() > 0 && capacity.room(1, own.current(), all.current()) < 0) {
      throw ConfigException.invalid(
          "the cluster has reached the limit of %d bytes of stored configuration"
              .formatted(capacity.ofAll()));
    }
    long room = capacity.room(Capacity.EARLIER_FACTOR, own.earlier(), all.earlier());
    long excess = Math.min(-room, growth.earlier());
    List<Change> kept = before.merge(added).versions();
    int oldest = kept.size() - 1;
    while (excess > 0 && oldest > 0) {
      excess -= kept.get(oldest--).bytes();
    }
    return oldest == kept.size() - 1
        ? added
        : new History(List.of(change), kept.get(oldest).sequence());
  }
}
