package tocsin.rules.replicated;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import tocsin.rules.LateData;

/// The last completed evaluations of a group. Alert state replicates separately, so a new owner
/// compares digests to learn which evaluation its copy belongs to.
///
/// @param recent newest first, never empty
/// @param lateData by rule ID, for rules whose alerts were held in the newest evaluation
/// @param streaming whether the group reads pushed samples. Only members of release 0.2.0 use it

public record GroupCheckpoints(
    List<Checkpoint> recent, Map<Long, LateData> lateData, boolean streaming) {
  static final int MAX_CHECKPOINTS = 16;

  /// One completed evaluation.
  ///
  /// @param stateDigest covers the pending and firing alerts after the evaluation
  public record Checkpoint(long epoch, Instant evaluationTime, long rulesHash, long stateDigest) {}

  public GroupCheckpoints {
    if (recent.isEmpty()) {
      throw new IllegalArgumentException("the list of checkpoints is empty");
    }
    recent = List.copyOf(recent);
    lateData = Map.copyOf(lateData);
  }

  public Checkpoint newest() {
    return recent.getFirst();
  }
}
