package tocsin.storage.replication;

import java.util.List;
import tocsin.storage.local.BlockDamage;
import tocsin.storage.replication.Protocol.BlockInfo;

/// Compares the sample counts of two members' blocks, whose boundaries may differ.
final class SampleCounts {
  /// The output of recording rules can differ a little between members.
  private static final double TOLERANCE = 0.01;

  private SampleCounts() {}

  /// Whether this member clearly lacks samples of one of a peer's blocks.
  ///
  /// If it has already compacted that range into a longer block, its count for the range is only an
  /// estimate. The samples must then be missing from the longer range too.
  static boolean isMissing(BlockInfo block, List<BlockInfo> peers, List<BlockInfo> own) {
    long from = block.minTime();
    long to = block.maxTime();
    double tolerated = TOLERANCE * block.samples();
    if (block.samples() - estimate(own, from, to) <= tolerated) {
      return false;
    }
    for (BlockInfo each : own) {
      if (overlap(each, block.minTime(), block.maxTime()) > 0) {
        from = Math.min(from, each.minTime());
        to = Math.max(to, each.maxTime());
      }
    }
    return estimate(peers, from, to) - estimate(own, from, to) > tolerated;
  }

  /// Whether blocks have about as many samples as a damaged one had from a time on.
  static boolean suffice(List<BlockInfo> blocks, BlockDamage damage, long from) {
    double share = (double) (damage.maxTime() - from) / (damage.maxTime() - damage.minTime());
    return blocks.stream().mapToLong(BlockInfo::samples).sum()
        >= (1 - TOLERANCE) * share * damage.samples();
  }

  /// Assumes that each block's samples are spread evenly.
  private static double estimate(List<BlockInfo> blocks, long from, long to) {
    return blocks.stream()
        .filter(block -> overlap(block, from, to) > 0)
        .mapToDouble(block ->
            (double) block.samples()
                * overlap(block, from, to)
                / (block.maxTime() - block.minTime()))
        .sum();
  }

  private static long overlap(BlockInfo block, long from, long to) {
    return Math.min(block.maxTime(), to) - Math.max(block.minTime(), from);
  }
}
