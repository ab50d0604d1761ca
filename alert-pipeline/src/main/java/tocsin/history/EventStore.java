package tocsin.history;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;

/// This member's copy of the cluster's history. Thread-safe; reading blocks.
public final class EventStore {
  private static final Logger LOG = LoggerFactory.getLogger(EventStore.class);

  /// Each start adds a segment, so a crash loop needs a limit other than size.
  private static final int MAX_SEGMENTS = 8_192;

  private final HistorySettings settings;
  private final HistoryFiles files;
  private final Map<Segment.Id, Path> filesAtStart;
  private final Map<Segment.Id, Segment> segments;
  private final Map<String, Long> copiedUntil;
  private final DeliveryStats deliveries;
  private final CountDownLatch loaded;
  private final Optional<Function<Event, Optional<Event>>> view;
  private final ReentrantLock creatingOrDeleting = new ReentrantLock();

  /// The time of the newest event that retention deleted.
  private volatile long deletedUntil = -1;

  EventStore(Path folder, HistorySettings settings) throws IOException {
    this.settings = settings;
    this.files = new HistoryFiles(folder);
    this.filesAtStart = files.list(settings.member());
    this.segments = new ConcurrentHashMap<>();
    this.copiedUntil = new ConcurrentHashMap<>();
    this.deliveries = new DeliveryStats();
    this.loaded = new CountDownLatch(1);
    this.view = Optional.empty();
  }

  private EventStore(EventStore all, Function<Event, Optional<Event>> view) {
    this.settings = all.settings;
    this.files = all.files;
    this.filesAtStart = all.filesAtStart;
    this.segments = all.segments;
    this.copiedUntil = all.copiedUntil;
    this.deliveries = all.deliveries;
    this.loaded = all.loaded;
    this.deletedUntil = all.deletedUntil;
    this.view = Optional.of(event -> all.visible(event).flatMap(view));
  }

  /// A store for one reader, whose events pass through a function that may drop or reduce them.
  /// [#deliveries] and [#bytes] still cover all events.
  public EventStore through(Function<Event, Optional<Event>> filter) {
    return new EventStore(this, filter);
  }

  /// Reads a history directory without changing it. It may be in use, or missing.
  public static EventStore read(Path folder) throws IOException {
    var store = new EventStore(folder, HistorySettings.standalone(Long.MAX_VALUE));
    store.load(() -> false);
    return store;
  }

  /// Indexes the existing files, newest first.
  void load(BooleanSupplier cancelled) {
    long bytes = 0;
    var newestFirst = new ArrayList<>(filesAtStart.entrySet());
    newestFirst.sort(Comparator.comparingLong(file -> -file.getKey().number()));
    for (Map.Entry<Segment.Id, Path> file : newestFirst) {
      if (cancelled.getAsBoolean()) {
        return;
      }
      var segment = new Segment(file.getKey(), file.getValue(), deliveries);
      try {
        segment.load();
      } catch (IOException e) {
        LOG.atWarn()
            .addKeyValue("file", file.getValue())
            .addKeyValue("err", e)
            .log("Reading a history file failed");
        segment.markUnreadable();
      }
      bytes += segment.length();
      limitIndex(segment, bytes);
      segments.put(segment.id, segment);
    }
    loaded.countDown();
  }

  private void limitIndex(Segment segment, long newerBytes) {
    if (newerBytes / BlockIndex.BLOCK_BYTES * BlockIndex.FILTER_BYTES > settings.indexBytes()) {
      segment.dropFilters();
    }
  }

  boolean awaitLoaded(Duration timeout) throws InterruptedException {
    return loaded.await(timeout.toMillis(), TimeUnit.MILLISECONDS);
  }

  /// Starts a segment of this member. Numbering by time keeps it distinct from those that peers
  /// copied before this member lost its disk.
  Segment startSegment(Instant now) throws IOException {
    long last =
        Stream.concat(filesAtStart.keySet().stream(), segments.keySet().stream())
            .filter(id -> id.member().equals(settings.member()))
            .mapToLong(Segment.Id::number)
            .max()
            .orElse(0);
    return findOrCreate(
        new Segment.Id(settings.member(), Math.max(last + 1, now.toEpochMilli())), settings.host());
  }

  Segment findOrCreate(Segment.Id id, String host) throws IOException {
    creatingOrDeleting.lock();
    try {
      Segment segment = segments.get(id);
      if (segment == null) {
        segment = new Segment(id, files.prepare(id, host), deliveries);
        segments.put(id, segment);
      }
      return segment;
    } finally {
      creatingOrDeleting.unlock();
    }
  }

  Optional<Segment> find(Segment.Id id) {
    return Optional.ofNullable(segments.get(id));
  }

  Collection<Segment> segments() {
    return segments.values();
  }

  /// Whether a segment whose newest event has this time is worth copying.
  boolean retains(long newest) {
    return newest > deletedUntil && newest >= settings.cutoff().toEpochMilli();
  }

  /// Deletes the segments that are too old, and the oldest of those that exceed the size limit.
  void applyRetention() throws IOException {
    if (loaded.getCount() > 0) {
      return;
    }
    creatingOrDeleting.lock();
    try {
      long bytes = 0;
      int count = 0;
      for (Segment segment : newestFirst()) {
        bytes += segment.length();
        count++;
        boolean overLimit = count > MAX_SEGMENTS || (count > 1 && bytes > settings.maxBytes());
        if (overLimit || segment.newest() < settings.cutoff().toEpochMilli()) {
          segments.remove(segment.id);
          deletedUntil = Math.max(deletedUntil, segment.newest());
          segment.delete();
        } else {
          limitIndex(segment, bytes);
        }
      }
    } finally {
      creatingOrDeleting.unlock();
    }
  }

  /// Sorts by a copy of the times, which appends change.
  private List<Segment> newestFirst() {
    return segments().stream()
        .filter(segment -> segment.length() > 0)
        .map(segment -> Map.entry(-segment.newest(), segment))
        .sorted(Map.Entry.comparingByKey())
        .map(Map.Entry::getValue)
        .toList();
  }

  /// Notes that every event of a member up to a time on its clock has been copied.
  void copied(String member, Instant until) {
    copiedUntil.merge(member, until.toEpochMilli(), Math::max);
  }

  /// For each member whose own events are here, the time up to which they are.
  Map<String, Long> coverage() {
    var until = new HashMap<>(copiedUntil);
    segments().forEach(segment -> until.merge(segment.id.member(), segment.newest(), Math::max));
    until.put(settings.member(), Long.MAX_VALUE);
    return until;
  }

  HistorySettings settings() {
    return settings;
  }

  /// The matching events, newest first. What several members recorded appears once.
  public Stream<StoredEvent> newest(EventQuery query) {
    return scan(query, true);
  }

  /// Like [#newest], oldest first.
  public Stream<StoredEvent> oldest(EventQuery query) {
    return scan(query, false);
  }

  private Stream<StoredEvent> scan(EventQuery query, boolean newestFirst) {
    var scan = new EventScan(segments(), query.since(settings.cutoff()), newestFirst);
    Stream<StoredEvent> found =
        StreamSupport.stream(scan, false).filter(new DuplicateFilter(query, coverage()));
    if (view.isEmpty()) {
      return found;
    }
    // An event must not be found by a part of it that the reader cannot see.
    return found.flatMap(stored ->
        visible(stored.event())
            .filter(query::stillMatches)
            .map(event -> new StoredEvent(event, stored.member(), stored.position()))
            .stream());
  }

  private Optional<Event> visible(Event event) {
    return view.isEmpty() ? Optional.of(event) : view.get().apply(event);
  }

  /// Passes on the labels of each of these alerts that started or ended before a time.
  public void labels(Set<Fingerprint> alerts, Instant before, Consumer<Labels> found) {
    var missing = new HashSet<>(alerts);
    newest(EventQuery.ALL.before(before).alerts(alerts).labels(List.of()))
        .map(stored -> stored.event().labels())
        .filter(labels -> missing.remove(labels.fingerprint()))
        .limit(alerts.size())
        .forEach(found);
  }

  /// The time from which events are retained; empty if there are none.
  public Optional<Instant> start() {
    long retained = Math.max(deletedUntil, settings.cutoff().toEpochMilli());
    return segments().stream()
        .map(Segment::oldest)
        .filter(oldest -> oldest < Long.MAX_VALUE)
        .min(Long::compare)
        .map(oldest -> Instant.ofEpochMilli(Math.max(oldest, retained)));
  }

  /// Sentences that describe which events since a time this copy is known to lack.
  public List<String> gaps(Instant since) {
    var gaps = new ArrayList<String>();
    if (loaded.getCount() > 0) {
      gaps.add("This member is still indexing its older history");
    }
    if (segments().stream().anyMatch(Segment::hasUnreadable)) {
      gaps.add("Some events are damaged, or were written by a newer version");
    }
    newest(EventQuery.ALL.since(since).kinds(Event.Kind.EVENTS_LOST::equals))
        .findFirst()
        .ifPresent(lost ->
            gaps.add(
                "Member %s could not record some events before %s"
                    .formatted(
                        host(lost.member()), lost.event().at().truncatedTo(ChronoUnit.SECONDS))));
    return gaps;
  }

  /// The host of a member, or its name if the host is unknown.
  public String host(String member) {
    return member.equals(settings.member())
        ? settings.host()
        : files.hosts().getOrDefault(member, member);
  }

  /// The latest results of each integration.
  public DeliveryStats deliveries() {
    return deliveries;
  }

  /// The size of all segments.
  public long bytes() {
    return segments().stream().mapToLong(Segment::length).sum();
  }
}
