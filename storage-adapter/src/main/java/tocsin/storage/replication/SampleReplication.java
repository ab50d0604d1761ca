package tocsin.storage.replication;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Matcher;
import tocsin.loop.BlockingScheduler;
import tocsin.rules.SampleCoverage;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.head.CommitListener;
import tocsin.storage.head.SampleOrigin;
import tocsin.storage.local.LocalStore;
import tocsin.storage.replication.PeerStream.Need;

/// Replicates a [LocalStore] to and from all peers, and reports how complete it is. Start it before
/// the store takes writes, and close it before the store. Thread-safe.
///
/// ## Algorithm
///
/// There is no leader. A store is a set of samples, and members converge on the union of theirs.
///
/// 1. **Stream.** A member appends what its own clients write to a log in memory
///    ([ReplicationLog]). Every peer polls that log ([PeerStream]). Each poll acknowledges the
///    previous response, and says from where on the peer has stored everything.
/// 2. **Gap.** A stream has a gap when it starts, when the log no longer reaches back far enough,
///    when a third member is lost, whose last writes may have reached only one peer, and when the
///    peer receives samples from a member that this one does not follow.
/// 3. **Copy.** A member keeps a [Cursor] for each peer ([CopyProgress]). To fill a gap, it
///    presents the cursor, and the peer looks up the oldest sample that has arrived since
///    ([ArrivalIndex]). The member copies the peer's head from that time on ([CatchUp]), and then
///    its blocks ([BlockCopier]). The stream keeps running, so nothing falls between the two.
///
/// ## Invariants
///
/// - An acknowledged write is in the WAL of two members, or it is counted as unreplicated.
/// - A cursor passes only samples that this member has stored, or whose blocks it has noted as
///   needed. It is saved after those samples, so a crash can only make the next copy longer.
/// - A member that knows that it lacks a range reports it in [#completeSince], until it has the
///   samples or no live peer offers them. A failed copy changes nothing.
/// - A damaged block counts as lacking until it is replaced or expires, and is never copied.
/// - Members exchange deletions before each copy ([DeletionLog]), and again if one arrives
///   meanwhile ([DeletionBarrier]), so no copy restores a sample.
///
/// All waiting goes through a [BlockingScheduler], with no lock held, so that the simulation can
/// run this code in virtual time.
public final class SampleReplication implements SampleCoverage, AutoCloseable {
  /// The mesh capability of members that replicate samples.
  public static final String CAPABILITY = "samples";

  /// How long a member that has become complete still takes its peers' recorded series, to cover
  /// evaluations that it skipped and they had not yet finished.
  private static final Duration RECORDED_OVERLAP = Duration.ofSeconds(30);

  private static final Duration SAVE_INTERVAL = Duration.ofSeconds(15);

  private final LocalReplica local;
  private final ReplicationSettings settings;
  private final RandomGenerator random;
  private final ReplicationMetrics metrics;
  private final Workers workers;
  private final ReplicationLog log;
  private final ReplicationClient client;
  private final BlockCopier blocks;
  private final CatchUp catchUp;

  /// Held to change [#streams], and to advance cursors on the basis of all streams.
  private final ReentrantLock membership = new ReentrantLock();

  private final Map<String, PeerStream> streams = new ConcurrentHashMap<>();
  private long nextIndirectCopyNanos;
  private volatile boolean settled;
  private volatile CompletableFuture<Boolean> woken = new CompletableFuture<>();
  private volatile long incompleteNanos;

  /// When the last peer was lost before this member had caught up.
  private volatile long strandedAt = ALL;

  /// How a member reaches its peers.
  ///
  /// @param streams carries new samples
  /// @param copies carries stored samples, which must not delay new ones
  /// @param expected whether the member is configured to join others. If so, a write without a
  ///   second copy is counted even before it has met a peer
  public record Peers(String self, PeerChannel streams, PeerChannel copies, boolean expected) {}

  private SampleReplication(
      LocalReplica local,
      Peers peers,
      ReplicationSettings settings,
      RandomGenerator random,
      PrometheusRegistry registry) {
    this.local = local;
    this.settings = settings;
    this.random = random;
    incompleteNanos = local.nanos();
    nextIndirectCopyNanos = local.nanos();
    metrics = new ReplicationMetrics(registry);
    workers = new Workers(local.scheduler(), settings, metrics);
    log =
        new ReplicationLog(
            random.nextLong(1, Long.MAX_VALUE), local, peers.expected(), settings, metrics);
    client =
        new ReplicationClient(
            peers.streams(), peers.copies(), settings, metrics, workers, local.scheduler());
    blocks = new BlockCopier(local, client, metrics);
    catchUp = new CatchUp(local, client, blocks);
  }

  /// Starts replication in real time. The store counts as incomplete at least until
  /// [#membershipSettled].
  public static SampleReplication start(
      LocalStore store,
      Peers peers,
      ReplicationSettings settings,
      InstantSource clock,
      RandomGenerator random,
      PrometheusRegistry registry)
      throws IOException {
    // A long copy on a virtual thread would occupy a carrier that notifications need.
    var scheduler = BlockingScheduler.onPlatformThreads("sample-replication-");
    return start(store, peers, settings, clock, scheduler, random, registry);
  }

  /// Starts replication on a scheduler, which [#close] will close.
  public static SampleReplication start(
      LocalStore store,
      Peers peers,
      ReplicationSettings settings,
      InstantSource clock,
      BlockingScheduler scheduler,
      RandomGenerator random,
      PrometheusRegistry registry)
      throws IOException {
    var replication =
        new SampleReplication(
            LocalReplica.open(peers.self(), store, clock, scheduler, random),
            peers,
            settings,
            random,
            registry);
    replication.run(peers);
    return replication;
  }

  private void run(Peers peers) {
    metrics.export(this::status);
    local.head().listen(new Publisher());
    var server = new ReplicationServer(local, log, settings);
    for (PeerChannel channel : List.of(peers.streams(), peers.copies())) {
      channel.serve(request ->
          CompletableFuture.completedFuture(request).thenApplyAsync(server::handle, workers));
    }
    workers.onClose(() -> client.retainFor(Set.of()));
    workers.onClose(this::wake);
    Runnable copySamples =
        workers.onDemand("copy recent samples", this::lacksSamples, this::fillGaps);
    Runnable copyBlocks = workers.onDemand("copy blocks", blocks::hasWork, blocks::copyAll);
    workers.repeat(
        "follow membership",
        settings.retryInterval(),
        () -> true,
        () -> {
          awaitChange();
          followMembership();
          copySamples.run();
          copyBlocks.run();
        });
    workers.repeat(
        "find needed blocks", settings.recheckInterval(), () -> true, blocks::reviewIfNeeded);
    workers.repeat("save progress", SAVE_INTERVAL, () -> true, this::save);
    workers.repeat("forget corrections", SAVE_INTERVAL, () -> true, local.corrections()::forgetOld);
  }

  /// Declares that this member has found its peers after starting, or has stopped waiting for them.
  public void membershipSettled() {
    followMembership();
    settled = true;
  }

  /// Whether a write would reach all peers at once. A member with an empty disk expects its peers
  /// too, because it may be joining a cluster that is running.
  ///
  /// @param configured the number of peers that it should have
  public boolean isFollowed(int configured) {
    int expected = Math.max(configured, local.progress().hadPeers() ? 1 : 0);
    return log.isFollowedBy(Math.max(expected, client.peers().size()));
  }

  /// Looks at the peers now. Call it when the membership changes, which a member with nothing to
  /// copy would otherwise notice up to a poll interval later. It does not block.
  public void wake() {
    woken.complete(true);
  }

  private void awaitChange() throws InterruptedException {
    if (settled && !lacksSamples() && !blocks.hasWork() && !woken.isDone()) {
      local.scheduler().await(woken, settings.pollInterval());
    }
    woken = new CompletableFuture<>();
    workers.checkRunning();
  }

  private void followMembership() {
    membership.lock();
    try {
      Set<String> live = client.peers();
      log.retainFor(live);
      client.retainFor(live);
      live.stream().filter(peer -> !streams.containsKey(peer)).forEach(this::follow);
      List.copyOf(streams.values()).stream()
          .filter(stream -> !live.contains(stream.peer()))
          .forEach(this::unfollow);
      advanceCursors();
    } finally {
      membership.unlock();
    }
  }

  private void follow(String peer) {
    var stream = new PeerStream(peer, local, client, settings, metrics);
    if (!settled) {
      stream.require(Need.CATCH_UP);
    }
    streams.put(peer, stream);
    workers.repeat(
        "stream from " + peer,
        Duration.ZERO,
        () -> stream.equals(streams.get(peer)),
        () -> {
          try {
            stream.poll(needsRecordedSeries());
          } finally {
            if (stream.gap().need() != Need.NOTHING) {
              wake();
            }
          }
        });
  }

  /// The lost peer's last batches may have reached only one of the others.
  private void unfollow(PeerStream lost) {
    Need need = lost.gap().need() == Need.CATCH_UP ? Need.CATCH_UP : Need.REPAIR;
    streams.values().forEach(stream -> stream.require(need));
    if (streams.size() == 1 && need == Need.CATCH_UP) {
      strandedAt = local.clock().millis();
    }
    streams.remove(lost.peer());
  }

  /// A stream carries only what entered the cluster at its peer, so it takes all streams together
  /// to show that this member has everything that one peer has. Even they do not, if a peer
  /// receives samples from a member that this one does not follow.
  private void advanceCursors() {
    // Read first: a stream reports a gap before it moves its cursor past it.
    var cursors = new HashMap<String, Cursor>();
    streams.forEach((peer, stream) -> cursors.put(peer, stream.cursor()));
    if (streams.values().stream()
        .anyMatch(stream -> stream.takeStoreReplaced() || takeSilence(stream))) {
      // As when a peer is lost, its last batches may have reached only one of the others.
      streams.values().forEach(stream -> stream.require(Need.REPAIR));
    }
    boolean hasAllSeries = !local.rejected().exist();
    var followed = new HashSet<Long>();
    followed.add(local.arrivals().cursor().storeId());
    cursors.values().forEach(cursor -> followed.add(cursor.storeId()));
    List<PeerStream> ahead =
        streams.values().stream().filter(stream -> stream.hasSourceOutside(followed)).toList();
    if (!ahead.isEmpty()) {
      copyIndirectSamples(ahead);
    } else if (streams.values().stream()
        .allMatch(stream -> stream.isCurrent() && stream.gap().need() == Need.NOTHING)) {
      local.progress().advance(cursors, hasAllSeries);
    }
  }

  /// Returns true once when this member goes on without a silent peer.
  private boolean takeSilence(PeerStream stream) {
    return stream.isSilent() && !isBehind(stream) && stream.takeAnswered();
  }

  /// Such samples keep arriving for as long as the members' views differ, so the copies are spaced.
  private void copyIndirectSamples(List<PeerStream> ahead) {
    if (local.nanos() - nextIndirectCopyNanos >= 0) {
      nextIndirectCopyNanos = local.nanos() + settings.recheckInterval().toNanos();
      ahead.stream()
          .filter(stream -> stream.gap().need() == Need.NOTHING)
          .forEach(stream -> stream.require(Need.REPAIR));
    }
  }

  private boolean lacksSamples() {
    return local.rejected().exist()
        || streams.values().stream().anyMatch(stream -> stream.gap().need() != Need.NOTHING);
  }

  private void fillGaps() throws IOException, InterruptedException {
    if (!streams.isEmpty()) {
      local.rejected().retryIfRoom(this::requestRejected);
    }
    for (var next = catchUp.next(streams.values());
        next.isPresent();
        next = catchUp.next(streams.values())) {
      catchUp.copy(next.get());
      strandedAt = ALL;
    }
  }

  private void requestRejected() {
    membership.lock();
    try {
      streams.values().forEach(stream -> stream.require(Need.CATCH_UP));
      catchUp.includeRejected();
    } finally {
      membership.unlock();
    }
  }

  /// An incomplete member skips recording rules, and takes their output from its peers.
  private boolean needsRecordedSeries() {
    if (completeSince() != ALL) {
      incompleteNanos = local.nanos();
    }
    return local.nanos() - incompleteNanos < RECORDED_OVERLAP.toNanos();
  }

  @Override
  public long completeSince() {
    if (!settled || awaitsFirstAnswer()) {
      return NONE;
    }
    // Read first: a retry opens its gaps before it clears this.
    boolean overCapacity = local.rejected().exist();
    for (PeerStream stream : streams.values()) {
      if (isBehind(stream) || stream.gap().need() == Need.CATCH_UP) {
        return NONE;
      }
    }
    return overCapacity ? OVER_CAPACITY : Math.max(strandedAt, blocks.completeSince());
  }

  /// A peer that is silent to all has no samples that rules could get, and counts as it will when
  /// it is dropped. Only a member that hears another peer can tell that from being cut off itself.
  private boolean isBehind(PeerStream stream) {
    if (stream.isCurrent()) {
      return false;
    }
    List<PeerStream> witnesses = streams.values().stream().filter(PeerStream::isCurrent).toList();
    return !stream.isSilent()
        || witnesses.isEmpty()
        || witnesses.stream().anyMatch(witness -> witness.hasHeardMoreOf(stream));
  }

  /// A member that was alone sees its peers again before any has said what it missed. Rules would
  /// meanwhile take its old samples for the end of the incidents that the peers have found.
  private boolean awaitsFirstAnswer() {
    return streams.values().stream().allMatch(stream -> stream.cursor().equals(Cursor.NONE))
        && !client.peers().isEmpty();
  }

  /// Returns the progress of catching up.
  public ReplicationStatus status() {
    return new ReplicationStatus(completeSince(), catchUp.pendingSeries(), blocks.pending());
  }

  /// Deletes samples on every member, as [LocalStore#delete] does on one.
  public int delete(List<Matcher> matchers, long from, long to) throws IOException {
    local.deletions().checkCapacity();
    // A member that applies an open-ended deletion later must keep what was written since.
    long end = Math.min(to, Math.max(local.clock().millis(), local.head().newest()));
    var request = new DeleteRequest(random.nextLong(), matchers, from, end);
    int series = local.deletions().apply(List.of(request));
    awaitPeer(log.append(List.of(new Change.Delete(request)), true));
    return series;
  }

  private void awaitPeer(long first) throws InterruptedIOException {
    try {
      log.awaitReplication(first);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while waiting for a peer to store the write");
    }
  }

  private void save() throws IOException {
    local.arrivals().save();
    if (catchUp.pendingSeries() == 0) {
      local.progress().save();
    }
  }

  @Override
  public void close() throws IOException {
    log.close();
    workers.close();
    save();
  }

  /// Connects the head's commits to the stream.
  private final class Publisher implements CommitListener {
    /// Where the write that this thread is committing begins in the log.
    @SuppressWarnings("ThreadLocalUsage") // A position belongs to one log.
    private final ThreadLocal<Long> writeStart =
        ThreadLocal.withInitial(() -> ReplicationLog.NO_CHANGES);

    @Override
    public void stored(SampleOrigin origin, long oldest) {
      local.arrivals().record(oldest, origin == SampleOrigin.CLIENT);
    }

    @Override
    public void publish(SampleOrigin origin, List<ByteOut> records) {
      if (records.isEmpty()) {
        return;
      }
      if (streams.isEmpty() && !client.peers().isEmpty()) {
        followMembership();
      }
      long first =
          log.append(
              records.stream()
                  .map(record -> new Change.Samples(origin, record.toBytes()))
                  .map(this::versioned)
                  .toList(),
              origin == SampleOrigin.CLIENT);
      if (origin == SampleOrigin.CLIENT) {
        writeStart.set(Math.min(writeStart.get(), first));
      }
    }

    /// Alone, this member may lack samples, and its results must not outrank others.
    private Change.Samples versioned(Change.Samples change) {
      return change.isCorrection() && !streams.isEmpty()
          ? local.corrections().written(change)
          : change;
    }

    @Override
    public void awaitReplication() throws IOException {
      long first = writeStart.get();
      writeStart.remove();
      awaitPeer(first);
    }

    @Override
    public boolean hasGaps() {
      return streams.values().stream()
          .anyMatch(stream -> stream.gap().need() != Need.NOTHING || !stream.isCurrent());
    }
  }
}
