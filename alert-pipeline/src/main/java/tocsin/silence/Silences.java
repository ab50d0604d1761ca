package tocsin.silence;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.duration.Instants;
import tocsin.labels.Fingerprint;
import tocsin.labels.FingerprintMap;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherIndex;
import tocsin.loop.EventLoop;
import tocsin.problem.AlarmMutes;
import tocsin.quota.Limit;
import tocsin.quota.Quotas;
import tocsin.replica.ReplicatedMap;
import tocsin.silence.SilenceAnswer.Invalid;
import tocsin.silence.SilenceAnswer.Stored;
import tocsin.silence.SilenceAnswer.Unknown;

/// Stores silences and finds those that mute an alert. Confined to the loop of its map.
///
/// Each alert's matches are cached with the sequence number of the last change checked, so a query
/// checks only newer changes. Every change gets a new number, so a late extension is checked again.
public final class Silences {
  /// The log and peers reject much larger entries.
  private static final int MAX_BYTES = 4 << 20;

  private final ReplicatedMap<String, Silence> map;
  private final EventLoop loop;
  private final Supplier<String> ids;
  private final SilenceLimits limits;
  private final MatcherIndex<Version> index = new MatcherIndex<>();
  private final Map<String, MatcherIndex.Entry<Version>> indexed = new HashMap<>();
  private final BoundedMatching matching = new BoundedMatching();
  private FingerprintMap<CachedMatches> cache = new FingerprintMap<>();
  private final Predicate<Fingerprint> isStored;

  /// The versions that [#adopt] wrote, until they are superseded.
  private final Map<String, Silence> adopted = new HashMap<>();

  /// The new silences that wait for the disk. They count towards the limit.
  private final Map<String, Silence> creating = new HashMap<>();

  private SilencePolicy policy = SilencePolicy.NONE;
  private Quotas quotas = Quotas.NONE;
  private Function<Silence, CompletionStage<Void>> onCreated =
      _ -> CompletableFuture.completedFuture(null);

  private Instant latest = Instant.MIN;

  private static final class CachedMatches {
    private long upTo;
    private List<Version> matching = List.of();
  }

  /// One version of a silence. The cache may still have it after it was replaced or removed.
  private static final class Version {
    private final Silence silence;
    private boolean replaced;

    Version(Silence silence) {
      this.silence = silence;
    }

    boolean isOver(Instant now) {
      return replaced || isExpired(silence, now);
    }
  }

  /// Creates a store with the silences that the map recovered.
  ///
  /// @param ids generates UUIDs for new silences
  /// @param isStored whether [#forget] will be called for an alert. Only those are cached, because
  ///   a delayed notification can ask about an alert after that
  public Silences(
      ReplicatedMap<String, Silence> map,
      EventLoop loop,
      Supplier<String> ids,
      SilenceLimits limits,
      Predicate<Fingerprint> isStored) {
    this.isStored = isStored;
    this.map = map;
    this.loop = loop;
    this.ids = ids;
    this.limits = limits;
    map.forEach((_, silence) -> addToIndex(silence));
    map.watch((id, _, after) -> changed(id, after));
  }

  private void addToIndex(Silence silence) {
    indexed.put(silence.id(), index.add(new Version(silence), silence.matchers()));
  }

  private void changed(String id, Optional<Silence> after) {
    creating.remove(id);
    MatcherIndex.Entry<Version> before = indexed.remove(id);
    if (before != null) {
      before.item().replaced = true;
      index.remove(before);
    }
    matching.changed(id);
    after.ifPresent(this::addToIndex);
    keepNewestAdopted(id, after);
  }

  /// Stores silences from another system under their own IDs, unless the version here is at least
  /// as new. Limits and policy do not apply. Completes with the number written, once they are
  /// durable.
  public CompletionStage<Integer> adopt(List<Silence> silences) {
    List<Silence> newer =
        silences.stream().filter(each -> isShown(each, loop.now()) && isNewer(each)).toList();
    ReplicatedMap.Writes<String, Silence> writes = map.writes();
    for (Silence silence : newer) {
      adopted.put(silence.id(), silence);
      writes.put(silence.id(), silence);
    }
    return writes
        .done()
        .whenComplete((_, error) -> {
          if (error != null) {
            newer.forEach(each -> adopted.remove(each.id(), each));
          }
        })
        .thenApply(_ -> newer.size());
  }

  private boolean isNewer(Silence silence) {
    return map.get(silence.id())
        .map(known -> silence.updatedAt().isAfter(known.updatedAt()))
        .orElse(true);
  }

  /// The map keeps the last write, which may be a peer's concurrent import of an older version.
  private void keepNewestAdopted(String id, Optional<Silence> current) {
    Silence ours = adopted.get(id);
    if (ours == null || current.equals(Optional.of(ours))) {
      return;
    }
    adopted.remove(id);
    if (current.isPresent() && isNewer(ours)) {
      loop.executeUnbounded(() -> adopt(List.of(ours)));
    }
  }

  /// Sets the policy for later calls of [#put]. Stored silences are not affected.
  public void use(SilencePolicy newPolicy) {
    policy = newPolicy;
  }

  /// Limits the silences of each team from now on.
  public void limit(Quotas teams) {
    quotas = teams;
  }

  /// The number of active and pending silences of each team. A silence belongs to the teams that
  /// its matchers name.
  public Map<String, Long> countByTeam() {
    return Stream.concat(stored(), creating.values().stream())
        .filter(silence -> !isExpired(silence, loop.now()))
        .flatMap(silence -> teamsOf(silence.matchers()))
        .collect(Collectors.groupingBy(team -> team, Collectors.counting()));
  }

  private Stream<Silence> stored() {
    return indexed.values().stream().map(entry -> entry.item().silence);
  }

  private Stream<String> teamsOf(List<Matcher> matchers) {
    return matchers.stream()
        .filter(matcher -> matcher.name().equals(quotas.label()))
        .flatMap(matcher -> matcher.onlyValues().stream())
        .filter(team -> !team.isEmpty())
        .distinct();
  }

  /// Why a team can have no further silence with these matchers; empty if it can.
  ///
  /// @param replaced the silence that ends when the new one is stored
  public Optional<String> overTeamLimit(List<Matcher> matchers, Optional<Silence> replaced) {
    List<String> keeping =
        replaced
            .filter(old -> !isExpired(old, loop.now()))
            .map(old -> teamsOf(old.matchers()).toList())
            .orElse(List.of());
    List<String> growing =
        teamsOf(matchers)
            .filter(team -> !keeping.contains(team) && quotas.limitsOf(team).of(Limit.SILENCES) > 0)
            .toList();
    Map<String, Long> counts = growing.isEmpty() ? Map.of() : countByTeam();
    return growing.stream()
        .filter(
            team -> !quotas.limitsOf(team).allow(Limit.SILENCES, counts.getOrDefault(team, 0L) + 1))
        .findFirst()
        .map(team -> quotas.refuse(team, Limit.SILENCES));
  }

  /// Sets an action that follows each creation by [#put], which waits for it.
  public void onCreated(Function<Silence, CompletionStage<Void>> action) {
    onCreated = action;
  }

  /// The ids of the silences that mute an alert now, oldest change first.
  public List<String> muting(Labels alert, Instant now) {
    List<Version> found = unexpiredVersions(alert, now);
    if (found.isEmpty()) {
      return List.of();
    }
    var ids = new ArrayList<String>(found.size());
    for (Version each : found) {
      if (each.silence.state(now) == Silence.State.ACTIVE
          && !AlarmMutes.bypassesSilence(alert, each.silence.matchers())) {
        ids.add(each.silence.id());
      }
    }
    return Collections.unmodifiableList(ids);
  }

  /// The silences that match an alert and are in force at some time in a period, sorted by ID.
  public List<Silence> during(Labels alert, Instant start, Instant end) {
    return index.candidates(alert).stream()
        .map(each -> each.silence)
        .filter(each -> each.startsAt().isBefore(end) && each.endsAt().isAfter(start))
        .filter(each -> matching.matches(each, alert))
        .sorted(Comparator.comparing(Silence::id))
        .toList();
  }

  /// The active and pending silences that match an alert.
  List<Silence> unexpired(Labels alert, Instant now) {
    return unexpiredVersions(alert, now).stream().map(each -> each.silence).toList();
  }

  private List<Version> unexpiredVersions(Labels alert, Instant now) {
    if (indexed.isEmpty()) {
      return List.of();
    }
    noteTime(now);
    CachedMatches cached = cache.get(alert.fingerprintBits());
    if (cached == null) {
      cached = new CachedMatches();
      if (isStored.test(alert.fingerprint())) {
        cache.put(alert.fingerprintBits(), cached);
      }
    }
    if (cached.upTo == index.sequence() && cached.matching.isEmpty()) {
      return cached.matching;
    }
    refresh(cached, alert, now);
    return cached.matching;
  }

  /// Clears the cache when the clock steps back, because expired silences may be active again.
  private void noteTime(Instant now) {
    if (now.isAfter(latest)) {
      latest = now;
    } else if (now.isBefore(latest.minus(Instants.WRONG_CLOCK))) {
      cache = new FingerprintMap<>();
      latest = now;
    }
  }

  private void refresh(CachedMatches cached, Labels alert, Instant now) {
    if (cached.upTo == index.sequence()
        && cached.matching.stream().noneMatch(each -> each.isOver(now))) {
      return;
    }
    var found = new ArrayList<>(cached.matching);
    found.removeIf(each -> each.isOver(now));
    for (Version each : index.candidatesSince(cached.upTo, alert)) {
      if (!each.isOver(now)
          && matching.matches(each.silence, alert)
          && !NoticeLabels.isExempt(alert, each.silence)) {
        found.add(each);
      }
    }
    cached.matching = List.copyOf(found);
    cached.upTo = index.sequence();
  }

  private static boolean isExpired(Silence silence, Instant now) {
    return silence.state(now) == Silence.State.EXPIRED;
  }

  int cachedAlerts() {
    return cache.size();
  }

  /// Removes an alert from the cache.
  public void forget(Fingerprint alert) {
    cache.remove(alert.bits());
  }

  /// Creates or updates a silence by Alertmanager's rules. Completes when the write is durable.
  public CompletionStage<SilenceAnswer> put(SilenceRequest request) {
    return put(request, "");
  }

  /// Like [#put(SilenceRequest)], for a user who is recorded if the request replaces a silence.
  public CompletionStage<SilenceAnswer> put(SilenceRequest request, String user) {
    Instant now = loop.now();
    Instant start = request.startsAt().orElse(now);
    Optional<String> problem = SilenceRules.problem(request.matchers(), start, request.endsAt());
    if (problem.isPresent()) {
      return CompletableFuture.completedFuture(new Invalid(problem.get()));
    }
    Optional<Silence> known = request.id().flatMap(this::get);
    if (request.id().isPresent() && known.isEmpty()) {
      return CompletableFuture.completedFuture(new Unknown());
    }
    Optional<Silence> updated =
        known.filter(old -> SilenceRules.canUpdate(old, request, start, now));
    Optional<String> violation = policy.violation(request, updated, now);
    if (violation.isPresent()) {
      return CompletableFuture.completedFuture(new Invalid(violation.get()));
    }
    if (updated.isPresent()) {
      return store(silence(updated.get().id(), request, start, now));
    }
    return replace(known, request, start.isBefore(now) ? now : start, user);
  }

  private CompletionStage<SilenceAnswer> replace(
      Optional<Silence> known, SilenceRequest request, Instant start, String user) {
    Instant now = loop.now();
    boolean mayBeFull = limits.silences() > 0 && map.size() + creating.size() >= limits.silences();
    long there =
        mayBeFull ? stored().filter(each -> isShown(each, now)).count() + creating.size() : 0;
    if (mayBeFull && there + 1 > limits.silences()) {
      return CompletableFuture.completedFuture(
          new Invalid(
              "exceeded maximum number of silences: %d (limit: %d)"
                  .formatted(there, limits.silences())));
    }
    Silence created = silence(ids.get(), request, start, now);
    Optional<String> refusal = tooLarge(created).or(() -> overTeamLimit(created.matchers(), known));
    if (refusal.isPresent()) {
      return CompletableFuture.completedFuture(new Invalid(refusal.get()));
    }
    // One batch, so that a refusal cannot leave the old silence expired without the new one.
    ReplicatedMap.Writes<String, Silence> writes = map.writes();
    creating.put(created.id(), created);
    writes.put(created.id(), created);
    known
        .filter(old -> !isExpired(old, now))
        .ifPresent(old -> writes.put(old.id(), old.expiredBy(user, now)));
    return writes
        .done()
        .whenComplete((_, _) -> creating.remove(created.id()))
        .thenCompose(_ -> onCreated.apply(created))
        .thenApply(_ -> new Stored(created.id()));
  }

  private CompletionStage<SilenceAnswer> store(Silence silence) {
    Optional<String> tooLarge = tooLarge(silence);
    return tooLarge.isPresent()
        ? CompletableFuture.completedFuture(new Invalid(tooLarge.get()))
        : map.put(silence.id(), silence).thenApply(_ -> new Stored(silence.id()));
  }

  private Optional<String> tooLarge(Silence silence) {
    int size = SilenceSchema.size(silence);
    int limit = limits.bytes() > 0 ? Math.min(limits.bytes(), MAX_BYTES) : MAX_BYTES;
    return size <= limit
        ? Optional.empty()
        : Optional.of(
            "silence exceeded maximum size: %d bytes (limit: %d bytes)".formatted(size, limit));
  }

  private static Silence silence(String id, SilenceRequest request, Instant startsAt, Instant now) {
    // A silence that is recreated from an expired one brings that one's annotations.
    var annotations = new HashMap<>(request.annotations());
    annotations.remove(Silence.EXPIRED_BY);
    return new Silence(
        id,
        request.matchers(),
        startsAt,
        request.endsAt(),
        now,
        request.createdBy(),
        request.comment(),
        annotations,
        false);
  }

  /// Expires a silence unless it has ended. Completes with whether the ID exists.
  public CompletionStage<Boolean> expire(String id) {
    return expire(id, "");
  }

  /// Like [#expire(String)], and records the user in [Silence#EXPIRED_BY] unless it is empty.
  public CompletionStage<Boolean> expire(String id, String user) {
    Optional<Silence> known = get(id);
    if (known.isEmpty()) {
      return CompletableFuture.completedFuture(false);
    }
    Instant now = loop.now();
    if (known.get().state(now) == Silence.State.EXPIRED) {
      return CompletableFuture.completedFuture(true);
    }
    return map.put(id, known.get().expiredBy(user, now)).thenApply(_ -> true);
  }

  /// Whether the API still shows a silence. The map keeps it longer.
  private boolean isShown(Silence silence, Instant now) {
    return silence.endsAt().plus(limits.shownFor()).isAfter(now);
  }

  /// Looks up a silence that is within its retention.
  public Optional<Silence> get(String id) {
    return map.get(id).filter(silence -> isShown(silence, loop.now()));
  }

  /// All silences, including recently expired ones, sorted by ID.
  public List<Silence> all() {
    Instant now = loop.now();
    var all = new ArrayList<Silence>(map.size());
    map.forEach((_, silence) -> {
      if (isShown(silence, now)) {
        all.add(silence);
      }
    });
    all.sort(Comparator.comparing(Silence::id));
    return all;
  }

  /// The number of silences in a state.
  public int count(Silence.State state) {
    Instant now = loop.now();
    var count = new int[1];
    map.forEach(
        (_, silence) -> count[0] += isShown(silence, now) && silence.state(now) == state ? 1 : 0);
    return count[0];
  }
}
