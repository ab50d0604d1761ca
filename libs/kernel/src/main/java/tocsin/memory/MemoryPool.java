package tocsin.memory;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/// The part of the budget for one use. Thread-safe.
///
/// Memory belongs to an owner (a metric, a rule or an alert name) or to a [MemoryLease]. Each may
/// hold only a multiple of what remains free, so a flood stops before the pool is full and small
/// owners can still grow.
public final class MemoryPool {
  private static final int MAX_OFFENDERS = 100;
  private static final int MAX_NAME_LENGTH = 200;

  private final MemoryBudget budget;
  private final MemoryUse use;
  private final long limit;
  private final AtomicLong used = new AtomicLong();
  private final AtomicLong rejections = new AtomicLong();
  private final Map<String, Long> owners = new ConcurrentHashMap<>();
  private final Set<String> offenders = ConcurrentHashMap.newKeySet();

  MemoryPool(MemoryBudget budget, MemoryUse use, long limit) {
    this.budget = budget;
    this.use = use;
    this.limit = limit;
  }

  /// What the pool is for.
  public MemoryUse use() {
    return use;
  }

  /// The budget that the pool belongs to.
  public MemoryBudget budget() {
    return budget;
  }

  /// The limit in bytes.
  public long limit() {
    return limit;
  }

  /// The reserved bytes.
  public long used() {
    return used.get();
  }

  /// The bytes of one owner.
  public long usedBy(String owner) {
    return owners.getOrDefault(owner, 0L);
  }

  /// The number of rejections so far.
  public long rejections() {
    return rejections.get();
  }

  /// The bytes that are free now.
  public long available() {
    return available(Admission.NEW);
  }

  /// Lasting data ignores temporary use and caches, which give way, so that a burst of queries
  /// cannot cause samples to be dropped.
  private long available(Admission admission) {
    long own = used();
    long shared = budget.share(admission.shedAt(use)) - budget.committed(use.temporary);
    if (!use.temporary && use != MemoryUse.CACHES) {
      shared += budget.pool(MemoryUse.CACHES).used();
    }
    long guaranteed = budget.share(use.guaranteed) * admission.percentOfLimit / 100 - own;
    return Math.max(
        0,
        Math.min(
            limit * admission.percentOfLimit / 100 - own,
            Math.max(0, guaranteed) + Math.max(0, shared)));
  }

  /// The bytes that a temporary use will have once all running requests and evaluations have ended.
  public long capacity() {
    return Math.min(
        limit,
        budget.share(use.guaranteed)
            + Math.max(0, budget.share(use.shedAt) - budget.committed(false)));
  }

  /// The bytes that this use has while no other exceeds its guarantee. A flag can set a higher
  /// limit.
  long idleCapacity() {
    long others = 0;
    for (MemoryUse other : MemoryUse.values()) {
      others += other == use ? 0 : budget.share(other.guaranteed);
    }
    return Math.min(limit, budget.share(use.shedAt) - others);
  }

  /// Whether an owner may grow by this many bytes.
  public boolean fits(String owner, long bytes, Admission admission) {
    return fits(usedBy(owner), bytes, admission);
  }

  /// Whether an owner that holds `held` bytes may grow by this many.
  public boolean fits(long held, long bytes, Admission admission) {
    return bytes <= 0 || held + bytes <= admission.ownerRatio * (available(admission) - bytes);
  }

  /// Records that an owner has grown, or shrunk if `bytes` is negative.
  public void add(String owner, long bytes) {
    if (bytes != 0) {
      used.addAndGet(bytes);
      owners.merge(owner, bytes, (held, more) -> held + more == 0 ? null : held + more);
    }
  }

  /// Starts an empty lease.
  public MemoryLease lease() {
    return new MemoryLease(this);
  }

  boolean tryGrowLease(long held, long bytes) {
    budget.lock.lock();
    try {
      boolean fits = fits(held, bytes, Admission.NEW);
      if (fits) {
        used.addAndGet(bytes);
      }
      return fits;
    } finally {
      budget.lock.unlock();
    }
  }

  void resizeLease(long bytes) {
    used.addAndGet(bytes);
  }

  /// Counts a rejection that has no owner.
  public void countRejection() {
    rejections.incrementAndGet();
  }

  /// Counts a rejection and remembers its owner.
  public void reject(String owner) {
    countRejection();
    blame(owner);
  }

  /// Remembers the owner of a rejection that is already counted.
  public void blame(String owner) {
    if (offenders.size() < MAX_OFFENDERS) {
      offenders.add(owner);
    }
  }

  /// Returns and forgets the owners that were rejected since the last call, largest first. Long
  /// names are truncated.
  public List<String> drainOffenders() {
    if (offenders.isEmpty()) {
      return List.of();
    }
    var sizes = new TreeMap<String, Long>();
    offenders.forEach(owner -> sizes.put(owner, usedBy(owner)));
    offenders.removeAll(sizes.keySet());
    return sizes.keySet().stream()
        .sorted(Comparator.<String, Long>comparing(sizes::get).reversed())
        .map(MemoryPool::shortened)
        .toList();
  }

  /// Explains why an owner was rejected.
  public String explain(String owner) {
    return "the memory budget for "
        + use.label()
        + " has no room for more of \""
        + shortened(owner)
        + "\", which holds "
        + size(usedBy(owner))
        + " of the "
        + size(used())
        + " in use";
  }

  private static String shortened(String name) {
    return name.length() <= MAX_NAME_LENGTH ? name : name.substring(0, MAX_NAME_LENGTH) + "…";
  }

  /// Formats a size for messages.
  public static String size(long bytes) {
    return bytes < 10 << 20
        ? Math.ceilDiv(bytes, 1 << 10) + " KiB"
        : Math.ceilDiv(bytes, 1 << 20) + " MiB";
  }
}
