package tocsin.storage.ha;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.UnaryOperator;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;

/// Groups the jobs whose `up` series have come in the same requests, directly or through a third
/// job. Unless a relay has mixed them, one server scrapes them all. Thread-safe.
public final class SharedRequests {
  /// The labels that name a job. Two servers may each have a job of one name.
  public static final List<String> NAMES = List.of("job", "cluster", "prometheus");

  /// Further jobs belong to no group.
  private static final int MAX_JOBS = 5_000;

  private final ReentrantLock lock = new ReentrantLock();

  /// For each job, the first of its group.
  private final Map<Labels, Labels> groups = new HashMap<>();

  /// The job of an `up`.
  public static Labels jobOf(UnaryOperator<String> labelValue) {
    var job = new LabelsBuilder();
    NAMES.forEach(name -> job.set(name, labelValue.apply(name)));
    return job.build();
  }

  /// Notes that one request had both jobs.
  void note(Labels job, Labels other) {
    if (job.equals(other)) {
      return;
    }
    lock.lock();
    try {
      Labels a = groups.getOrDefault(job, job);
      Labels b = groups.getOrDefault(other, other);
      if (!a.equals(b) && groups.size() < MAX_JOBS) {
        Labels first = a.compareTo(b) < 0 ? a : b;
        groups.put(job, a);
        groups.put(other, b);
        groups.replaceAll((_, group) -> group.equals(a) || group.equals(b) ? first : group);
      }
    } finally {
      lock.unlock();
    }
  }

  /// For each job that has shared a request, the first of its group.
  ///
  /// @param forgets whether to begin again, so that removed jobs make room
  public Map<Labels, Labels> groups(boolean forgets) {
    lock.lock();
    try {
      Map<Labels, Labels> copy = Map.copyOf(groups);
      if (forgets) {
        groups.clear();
      }
      return copy;
    } finally {
      lock.unlock();
    }
  }
}
