package tocsin.storage.local;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.durable.PendingWrites;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.memory.MemoryBudget;
import tocsin.promql.source.ArrivalListener;
import tocsin.promql.source.LabelCounter;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.quota.Quotas;
import tocsin.rules.SampleSink;
import tocsin.storage.block.Block;
import tocsin.storage.block.BlockFolders;
import tocsin.storage.block.BlockFormat;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.ha.DefaultReplicaLabels;
import tocsin.storage.head.AppendResult;
import tocsin.storage.head.Batch;
import tocsin.storage.head.Bounds;
import tocsin.storage.head.Deletion;
import tocsin.storage.head.Exemplars;
import tocsin.storage.head.Head;
import tocsin.storage.head.HeadImage;
import tocsin.storage.head.HeadMetrics;
import tocsin.storage.head.LabelKey;
import tocsin.storage.head.MappedChunks;
import tocsin.storage.head.RefusedSeriesException;
import tocsin.storage.head.SampleOrigin;
import tocsin.storage.head.SealedChunks;

/// The embedded time series store. Rules use it as a source and a sink, and remote write uses
/// `batch`. Call `sync` about every second and `maintain` every minute.
///
/// An acknowledged write survives a process crash.
public final class LocalStore implements SeriesSource, SampleSink, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(LocalStore.class);

  /// How old a replacement may be if its range is already closed.
  private static final Duration REPLACEABLE = Duration.ofHours(6);

  private final Logs logs;
  private final Head head;
  private final Blocks blocks;
  private final Compactor compactor;

  private final StoreReplica replica;
  private volatile ReplicaJoin.Rule replicas = ReplicaJoin.Rule.NONE;

  private LocalStore(
      Logs logs, Head head, Blocks blocks, Compactor compactor, StoreReplica replica) {
    this.replica = replica;
    this.logs = logs;
    this.head = head;
    this.blocks = blocks;
    this.compactor = compactor;
  }

  /// Opens a store and replays its WAL.
  ///
  /// @param random generates block names
  /// @throws tocsin.durable.NewerFormatException if a file has a newer format
  /// @throws IOException if the directory cannot be read or written
  public static LocalStore open(
      StoreSettings settings, PrometheusRegistry registry, RandomGenerator random)
      throws IOException {
    checkFormat(settings.folder());
    return openChecked(settings, registry, random, MemoryBudget.unlimited());
  }

  /// Opens a store whose directory has passed [#checkFormat]. Stored series that exceed the memory
  /// budget stay on disk; see [#unloadedBytes].
  ///
  /// @throws IOException if the directory cannot be read or written
  public static LocalStore openChecked(
      StoreSettings settings,
      PrometheusRegistry registry,
      RandomGenerator random,
      MemoryBudget memory)
      throws IOException {
    return openChecked(settings, registry, random, memory, new PendingWrites(System::nanoTime));
  }

  /// The same, with the tracker that finds a hung write to the WAL.
  ///
  /// @throws IOException if the directory cannot be read or written
  public static LocalStore openChecked(
      StoreSettings settings,
      PrometheusRegistry registry,
      RandomGenerator random,
      MemoryBudget memory,
      PendingWrites pending)
      throws IOException {
    Logs logs = Logs.open(settings, registry, pending);
    var bounds = new Bounds(settings.blockRange().toMillis(), settings.lateWindow().toMillis());
    var metrics = new HeadMetrics(registry);
    var head =
        new Head(
            bounds,
            settings.limits(),
            logs.sinks(),
            settings.maxExemplars(),
            MappedChunks.open(settings.folder().resolve("head_chunks"), registry),
            metrics,
            memory);
    var blocks = new Blocks(settings.folder(), registry);
    BlockFolders.sweep(settings.folder());
    blocks.load();
    bounds.refuseBefore(blocks.end());
    var snapshots = new HeadSnapshots(settings.folder(), head, logs);
    try {
      replay(settings.folder(), snapshots, head);
    } catch (IOException e) {
      try (logs;
          SealedChunks _ = head.sealed()) {
        throw e;
      }
    }
    var compactor = new Compactor(settings, head, blocks, logs, snapshots, random);
    var replica = new StoreReplica(settings, head.replica(), blocks, compactor, snapshots.exists());
    return new LocalStore(logs, head, blocks, compactor, replica);
  }

  /// Returns the operations that replication needs.
  public StoreReplica replica() {
    return replica;
  }

  /// Returns what decides how long samples are kept.
  public Retention retention() {
    return compactor.retention();
  }

  /// Checks the format of the blocks, head snapshot, WAL and checkpoints without changing them.
  ///
  /// @throws tocsin.durable.NewerFormatException if a file has a newer format
  public static void checkFormat(Path folder) throws IOException {
    for (Path block : BlockFolders.list(folder)) {
      BlockFormat.check(block);
    }
    Logs.checkFormat(folder, new HeadImage(folder).checkFormat());
  }

  private static void replay(Path folder, HeadSnapshots snapshots, Head head) throws IOException {
    Replay replay = snapshots.read();
    LOG.atInfo()
        .addKeyValue("folder", folder)
        .addKeyValue("series", head.seriesCount())
        .addKeyValue("samples", replay.samplesRead())
        .addKeyValue("samplesOfUnknownSeries", replay.unknown())
        .log("WAL replay completed");
  }

  /// Begins a batch of a client's samples, for one thread.
  public Batch batch() {
    return head.batch();
  }

  /// Limits the head series of each team from now on.
  public void limit(Quotas quotas) {
    head.limit(quotas);
  }

  /// The values of a label in the head.
  public Set<String> headValues(String label) {
    return head.labelValues(label);
  }

  /// The number of head series with a label value.
  public int headSeries(String label, String value) {
    return head.seriesCount(label, value);
  }

  /// The number of series in the head that match.
  public int headSeries(List<Matcher> matchers) {
    return head.seriesCount(matchers);
  }

  /// The same, which also counts them by each of their labels.
  public int headSeries(List<Matcher> matchers, LabelCounter counter) {
    return head.seriesCount(matchers, counter);
  }

  @Override
  public Optional<Set<String>> names(long fromExclusive, long toInclusive) {
    Set<String> names = new HashSet<>();
    if (head.bounds().overlap(fromExclusive, toInclusive)) {
      names.addAll(head.labelNames());
    }
    blocks
        .overlapping(fromExclusive, toInclusive)
        .forEach(block -> names.addAll(block.labelNames()));
    return Optional.of(names);
  }

  @Override
  public Optional<Set<String>> values(String name, long fromExclusive, long toInclusive)
      throws SourceException {
    Set<String> values = new HashSet<>();
    if (head.bounds().overlap(fromExclusive, toInclusive)) {
      values.addAll(head.labelValues(name));
    }
    try {
      for (Block block : blocks.overlapping(fromExclusive, toInclusive)) {
        values.addAll(block.labelValues(name));
      }
    } catch (IOException e) {
      throw new SourceException("a block cannot be read: " + e.getMessage(), e);
    }
    return Optional.of(values);
  }

  /// The additional memory needed to load all stored series. Unless it is 0, the store writes no
  /// blocks and keeps its whole WAL.
  public long unloadedBytes() {
    return head.unloadedBytes();
  }

  /// The number of series in the head.
  public int seriesCount() {
    return head.seriesCount();
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    var stored = new StoreSelector(head, blocks, matchers);
    ReplicaJoin.Rule rule = replicas;
    return rule.appliesTo(matchers) ? new ReplicaJoin(stored, rule, this::hasLabel) : stored;
  }

  /// The head comes first, because a series leaves it only after its block has been added.
  private boolean hasLabel(String name) {
    return head.hasLabel(name)
        || blocks.all().stream().anyMatch(block -> block.labelNames().contains(name));
  }

  /// Makes selectors that are prepared from now on read the series of replicas as one series,
  /// without these labels.
  ///
  /// @param isInEffect whether ingestion removes the labels
  public void joinReplicas(DefaultReplicaLabels labels, BooleanSupplier isInEffect) {
    replicas = new ReplicaJoin.Rule(labels, isInEffect);
  }

  @Override
  public OptionalLong revision() {
    return OptionalLong.of(head.revision());
  }

  @Override
  public long oldestChange(long revision, long fromExclusive) {
    return head.oldestChange(revision, fromExclusive);
  }

  @Override
  public void watch(ArrivalListener listener) {
    head.watch(listener);
  }

  @Override
  public long oldestUnwatched() {
    return head.oldestUnwatched();
  }

  /// The sink for rule results. They do not move the bound for clients' samples.
  public SampleSink own(InstantSource clock) {
    return new SampleSink() {
      @Override
      public List<Refused> append(List<Sample> samples) {
        SampleOrigin origin =
            samples.isEmpty() ? SampleOrigin.RECORDING_RULE : origin(samples.getFirst());
        return LocalStore.append(head.ownBatch(clock.millis(), origin), samples);
      }

      @Override
      public List<Refused> replace(List<Sample> samples) {
        return replaceResults(samples, clock.millis());
      }
    };
  }

  /// The sink for what this member alone writes, such as its own metrics. Like [#own], but peers
  /// receive all of it.
  public SampleSink ownMetrics(InstantSource clock) {
    return samples -> append(head.metricsBatch(clock.millis()), samples);
  }

  private List<Refused> replaceResults(List<Sample> samples, long now) {
    long oldest = Math.min(head.bounds().notBefore(), now - REPLACEABLE.toMillis());
    List<Refused> refused = new ArrayList<>();
    var byOrigin = new EnumMap<SampleOrigin, List<Sample>>(SampleOrigin.class);
    for (Sample sample : samples) {
      if (sample.timestampMillis() < oldest) {
        refused.add(new Refused(sample, Reason.TOO_OLD, AppendResult.TOO_OLD.message()));
      } else {
        byOrigin.computeIfAbsent(origin(sample), _ -> new ArrayList<>()).add(sample);
      }
    }
    byOrigin.forEach((origin, some) ->
        refused.addAll(write(head.ownBatch(now, origin), some, LocalStore::replace)));
    return refused;
  }

  /// The origin of a rule's result. Each rule appends its results in a batch of its own.
  private static SampleOrigin origin(Sample result) {
    String name = result.labels().get(Labels.METRIC_NAME);
    return name.equals("ALERTS") || name.equals("ALERTS_FOR_STATE")
        ? SampleOrigin.MEMBER
        : SampleOrigin.RECORDING_RULE;
  }

  @Override
  public List<Refused> append(List<Sample> samples) {
    return append(head.batch(), samples);
  }

  private static List<Refused> append(Batch batch, List<Sample> samples) {
    return write(batch, samples, LocalStore::add);
  }

  /// Stores a sample in the selected series of a batch.
  private interface Operation {
    AppendResult apply(Batch batch, Sample sample) throws RefusedSeriesException, IOException;
  }

  private static AppendResult add(Batch batch, Sample sample)
      throws RefusedSeriesException, IOException {
    var histogram = sample.histogram();
    return histogram == null
        ? batch.add(sample.timestampMillis(), sample.value())
        : batch.add(sample.timestampMillis(), histogram);
  }

  private static AppendResult replace(Batch batch, Sample sample)
      throws RefusedSeriesException, IOException {
    var histogram = sample.histogram();
    return histogram == null
        ? batch.replace(sample.timestampMillis(), sample.value())
        : batch.replace(sample.timestampMillis(), histogram);
  }

  private static List<Refused> write(Batch batch, List<Sample> samples, Operation operation) {
    List<Refused> refused = new ArrayList<>();
    try {
      for (Sample sample : samples) {
        write(batch, sample, operation, refused);
      }
      batch.commit();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return refused;
  }

  private static void write(Batch batch, Sample sample, Operation operation, List<Refused> refused)
      throws IOException {
    try {
      batch.on(LabelKey.of(sample.labels()));
      AppendResult verdict = operation.apply(batch, sample);
      if (!verdict.isStored()) {
        refused.add(new Refused(sample, reason(verdict), verdict.message()));
      }
    } catch (RefusedSeriesException e) {
      // The series of a flood share one copy of their message, which is larger than they are.
      String last = refused.isEmpty() ? "" : refused.getLast().message();
      String message = String.valueOf(e.getMessage());
      refused.add(new Refused(sample, Reason.LIMIT, last.equals(message) ? last : message));
    }
  }

  private static Reason reason(AppendResult verdict) {
    return switch (verdict) {
      case DUPLICATE, STORED, STORED_LATE, SAME, OVERRULED, SERIES_GONE -> Reason.DUPLICATE;
      case OUT_OF_ORDER -> Reason.OUT_OF_ORDER;
      case OUT_OF_BOUNDS, TOO_OLD -> Reason.TOO_OLD;
    };
  }

  /// Syncs the WAL to disk. Call it about every second.
  public void sync() throws IOException {
    logs.sync();
  }

  /// Why the WAL cannot be written, if so. Does not block.
  public Optional<String> walError() {
    return logs.error();
  }

  boolean needsSync() {
    return logs.needSync();
  }

  /// Writes complete ranges to blocks, truncates the WAL, compacts blocks and applies retention.
  /// Call it about every minute, from one thread; it may take long.
  ///
  /// @throws IOException if the disk fails; the next call retries
  public void maintain(Instant now) throws IOException {
    compactor.maintain(now);
  }

  /// Durably deletes an inclusive range from the matching series, on this member only. Space is
  /// freed when their blocks are rewritten.
  ///
  /// @return the number of head and block series affected
  /// @throws IOException if the disk fails; the deletion may be partial
  public int delete(List<Matcher> matchers, long from, long to) throws IOException {
    return compactor.delete(matchers, new Deletion(from, to));
  }

  /// Rewrites all blocks that have tombstones.
  public void cleanTombstones(Instant now) throws IOException {
    compactor.cleanTombstones(now);
  }

  /// Creates a snapshot of the blocks in a new directory under `snapshots`.
  ///
  /// @param withHead whether to include the head, as blocks
  /// @return the name of the directory
  public String snapshot(boolean withHead, Instant now) throws IOException {
    return compactor.snapshot(withHead, now);
  }

  /// The newest exemplars.
  public Exemplars exemplars() {
    return head.exemplars();
  }

  /// The metadata of all blocks, oldest first.
  public List<BlockMeta> blocks() {
    return blocks.all().stream().map(Block::meta).toList();
  }

  void saveSnapshot() {
    compactor.saveSnapshot();
  }

  /// Writes a head snapshot and closes the WAL. Nothing may be appended afterwards.
  @Override
  public void close() throws IOException {
    saveSnapshot();
    try (SealedChunks _ = head.sealed()) {
      logs.close();
    }
  }
}
