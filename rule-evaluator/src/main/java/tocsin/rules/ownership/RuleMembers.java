package tocsin.rules.ownership;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import tocsin.replica.ReplicatedMap;
import tocsin.rules.GroupOwnership;
import tocsin.rules.SampleCoverage;
import tocsin.rules.replicated.MapWrites;
import tocsin.rules.replicated.MemberStatus;
import tocsin.rules.replicated.MemberStatus.LoadedGroup;

/// Advertises this member's groups and sample coverage, and derives from all advertisements which
/// members may own a group. Confined to the rules loop.
public final class RuleMembers {
  private static final Duration RENEW_INTERVAL = Duration.ofDays(1);

  private final ReplicatedMap<String, MemberStatus> statuses;
  private final GroupOwnership cluster;
  private final SampleCoverage coverage;
  private final InstantSource clock;
  private final Map<String, LoadedGroup> local = new LinkedHashMap<>();

  /// By peer, its groups by local key. Computed on demand.
  private final Map<String, Map<String, LoadedGroup>> matches = new HashMap<>();

  private boolean ready;
  private long routingHash;

  /// The members that may own a group.
  ///
  /// @param assignmentKey the group's key on which all members agree
  /// @param names in order of preference
  /// @param covered false if no member has the samples, and these are the most complete
  record Candidates(String assignmentKey, List<String> names, boolean covered) {}

  private record Holder(String name, long completeSince, LoadedGroup group) {}

  public RuleMembers(
      ReplicatedMap<String, MemberStatus> statuses,
      GroupOwnership cluster,
      SampleCoverage coverage,
      InstantSource clock) {
    this.statuses = statuses;
    this.cluster = cluster;
    this.coverage = coverage;
    this.clock = clock;
    // The previous run's definitions show whether the files changed across the restart.
    status(cluster.self())
        .ifPresent(status -> status.groups().forEach(group -> local.put(group.key(), group)));
    statuses.watch((member, _, _) -> matches.remove(member));
  }

  public void watch(Runnable listener) {
    statuses.watch((_, _, _) -> listener.run());
  }

  /// Empty for a member that has not advertised itself.
  Optional<MemberStatus> status(String member) {
    return statuses.get(member);
  }

  public List<String> live() {
    return order("");
  }

  public List<String> order(String group) {
    return cluster.order(group);
  }

  boolean isInformed() {
    return cluster.isInformed();
  }

  boolean isSteady(String member) {
    return member.equals(cluster.self()) || cluster.isSteady(member);
  }

  /// Whether a peer is live, and has said that it takes no groups.
  boolean isAside(String member) {
    return !member.equals(cluster.self())
        && live().contains(member)
        && status(member).filter(status -> !status.ready()).isPresent();
  }

  public List<String> ready() {
    return live().stream()
        .filter(member -> status(member).filter(MemberStatus::ready).isPresent())
        .toList();
  }

  public void routingLoaded(long hash) {
    routingHash = hash;
  }

  public void rulesLoaded(List<LoadedGroup> groups) {
    long changedAt = !ready && local.isEmpty() ? 0 : nextChangeTime();
    var previous = new HashMap<>(local);
    local.clear();
    for (LoadedGroup group : groups) {
      LoadedGroup before = previous.get(group.key());
      local.put(
          group.key(),
          group.withChangedAt(
              before != null && before.definitionHash() == group.definitionHash()
                  ? before.changedAt()
                  : changedAt));
    }
    matches.clear();
    ready = true;
    advertise();
  }

  /// Later than every change on a live member, even if that member's clock is ahead.
  private long nextChangeTime() {
    return live().stream()
        .flatMap(member -> status(member).stream())
        .flatMap(status -> status.groups().stream())
        .mapToLong(group -> group.changedAt() + 1)
        .reduce(clock.millis(), Math::max);
  }

  public void withdraw() {
    ready = false;
    advertise();
  }

  /// Publishes this member's status if it has changed or needs renewal.
  public void advertise() {
    Instant now = clock.instant();
    boolean current =
        status(cluster.self())
            .filter(stored ->
                stored.equals(ownStatus(stored.updatedAt()))
                    && stored.updatedAt().plus(RENEW_INTERVAL).isAfter(now))
            .isPresent();
    if (!current) {
      MapWrites.put(statuses, cluster.self(), ownStatus(now));
    }
  }

  private MemberStatus ownStatus(Instant at) {
    return new MemberStatus(
        ready && cluster.isFit(),
        coverage.completeSince(),
        routingHash,
        List.copyOf(local.values()),
        at);
  }

  /// Whether this member has all the samples that a group reads.
  boolean covers(String group) {
    LoadedGroup loaded = local.get(group);
    return loaded == null || loaded.isCovered(coverage.completeSince(), clock.instant());
  }

  /// From when on this member has every sample; see [SampleCoverage].
  public long completeSince() {
    return coverage.completeSince();
  }

  /// When this member changed to its definition of a group.
  public Instant changedAt(String group) {
    LoadedGroup loaded = local.get(group);
    return Instant.ofEpochMilli(loaded == null ? 0 : loaded.changedAt());
  }

  /// Samples count before definitions: an old rule on complete data does less harm than a new rule
  /// on missing data.
  Candidates candidates(String group) {
    List<Holder> holders = holders(group);
    List<Holder> complete =
        holders.stream()
            .filter(holder -> holder.group().isCovered(holder.completeSince(), clock.instant()))
            .toList();
    List<Holder> eligible =
        withCurrentDefinition(complete.isEmpty() ? mostComplete(holders) : complete);
    String key =
        eligible.stream()
            .map(holder -> holder.group().key())
            .min(Comparator.naturalOrder())
            .orElse(group);
    List<String> names = eligible.stream().map(Holder::name).toList();
    return new Candidates(
        key,
        key.equals(group) ? names : order(key).stream().filter(names::contains).toList(),
        !complete.isEmpty());
  }

  /// The live members that have the current definition of a group.
  List<String> upToDate(String group) {
    return withCurrentDefinition(holders(group)).stream().map(Holder::name).toList();
  }

  private static List<Holder> mostComplete(List<Holder> holders) {
    long earliest =
        holders.stream().mapToLong(Holder::completeSince).min().orElse(SampleCoverage.NONE);
    return holders.stream().filter(holder -> holder.completeSince() == earliest).toList();
  }

  private static List<Holder> withCurrentDefinition(List<Holder> holders) {
    if (holders.size() < 2) {
      return holders;
    }
    long current = GroupDefinitions.current(holders.stream().map(Holder::group).toList());
    return holders.stream().filter(holder -> holder.group().definitionHash() == current).toList();
  }

  private List<Holder> holders(String group) {
    var holders = new ArrayList<Holder>();
    for (String member : order(group)) {
      LoadedGroup loaded = groupsOf(member).get(group);
      if (loaded == null) {
        continue;
      }
      if (member.equals(cluster.self())) {
        holders.add(new Holder(member, coverage.completeSince(), loaded));
      } else {
        status(member)
            .filter(MemberStatus::ready)
            .ifPresent(
                status -> holders.add(new Holder(member, coverageOf(member, status), loaded)));
      }
    }
    if (holders.size() > 1 && !cluster.isFit()) {
      holders.removeIf(holder -> holder.name().equals(cluster.self()));
    }
    return holders;
  }

  /// A silent peer cannot withdraw its status. Without a third member, its silence makes this one
  /// incomplete, and it would get every group for that.
  private long coverageOf(String peer, MemberStatus status) {
    return cluster.isSilent(peer) && live().size() == 2
        ? Math.max(status.completeSince(), coverage.completeSince())
        : status.completeSince();
  }

  private Map<String, LoadedGroup> groupsOf(String member) {
    return member.equals(cluster.self())
        ? local
        : matches.computeIfAbsent(
            member,
            _ ->
                GroupDefinitions.match(
                    local.values(), status(member).map(MemberStatus::groups).orElse(List.of())));
  }

  /// The keys that a local group has on all members, including dead ones.
  Set<String> aliases(String group) {
    var keys = new TreeSet<String>();
    statuses.forEach((member, _) -> {
      LoadedGroup loaded = groupsOf(member).get(group);
      if (loaded != null) {
        keys.add(loaded.key());
      }
    });
    return keys;
  }

  /// Whether any live member has a group with exactly this key.
  public boolean isLoaded(String key) {
    return local.containsKey(key)
        || live().stream()
            .flatMap(member -> status(member).stream())
            .flatMap(status -> status.groups().stream())
            .anyMatch(group -> group.key().equals(key));
  }
}
