package tocsin.storage.remote;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.storage.codec.CorruptDataException;

/// The remote-write queue. Each series maps to one shard, which sends in order. Resharding starts
/// an epoch that waits until the previous one has drained, so series stay in order. Confined to its
/// loop.
final class WriteQueue {
  private static final Logger LOG = LoggerFactory.getLogger(WriteQueue.class);

  private final TreeMap<Long, Queued> all = new TreeMap<>();
  private final TreeMap<Long, Epoch> epochs = new TreeMap<>();
  private long next = 1;
  private long pending;
  private Epoch current;

  /// A period with a fixed number of shards.
  static final class Epoch {
    private final long number;
    private final int shards;
    private final Map<Integer, Lane> lanes = new LinkedHashMap<>();
    private int expected;

    Epoch(long number, int shards) {
      this.number = number;
      this.shards = shards;
    }

    int shards() {
      return shards;
    }

    private Lane lane(int shard) {
      return lanes.computeIfAbsent(shard, _ -> new Lane());
    }

    private boolean isOver() {
      return expected == 0 && lanes.values().stream().allMatch(Lane::isEmpty);
    }
  }

  WriteQueue(int shards) {
    current = new Epoch(1, shards);
    epochs.put(current.number, current);
  }

  /// Replays a log record. Call `recovered` after the last one.
  void recover(byte[] record) {
    try {
      for (Queued each : Queued.read(record, this::forget)) {
        next = Math.max(next, each.number() + 1);
        all.put(each.number(), each);
        pending += each.samples();
      }
    } catch (CorruptDataException e) {
      LOG.warn("Skipping a malformed record in the remote-write queue", e);
    }
  }

  private void forget(long number) {
    next = Math.max(next, number + 1);
    Queued done = all.remove(number);
    pending -= done == null ? 0 : done.samples();
  }

  /// Queues the recovered messages in their original order.
  void recovered() {
    int shards = current.shards;
    epochs.clear();
    long newest = 0;
    for (Queued each : all.values()) {
      newest = Math.max(newest, each.epoch());
      epochs
          .computeIfAbsent(each.epoch(), number -> new Epoch(number, shards))
          .lane(each.shard())
          .add(each);
    }
    current = new Epoch(newest + 1, shards);
    epochs.put(current.number, current);
  }

  /// Begins an epoch with another number of shards.
  void reshard(int shards) {
    current = new Epoch(current.number + 1, shards);
    epochs.put(current.number, current);
    trim();
  }

  /// The epoch for new messages.
  Epoch current() {
    return current;
  }

  /// Registers a message that is being written to the log.
  Queued expect(Epoch epoch, int shard, int samples, long newest, byte[] message) {
    var queued = new Queued(next++, epoch.number, shard, samples, newest, message);
    all.put(queued.number(), queued);
    pending += samples;
    epoch.expected++;
    return queued;
  }

  /// Makes a durable message available for sending.
  void safe(Epoch epoch, Queued message) {
    epoch.expected--;
    epoch.lane(message.shard()).add(message);
  }

  /// Drops a message that could not be logged.
  void lost(Epoch epoch, Queued message) {
    epoch.expected--;
    all.remove(message.number());
    pending -= message.samples();
    trim();
  }

  /// The lanes that may send now.
  List<Lane> ready() {
    return epochs.firstEntry().getValue().lanes.values().stream().filter(Lane::isReady).toList();
  }

  /// Removes finished messages.
  void done(List<Queued> messages) {
    for (Queued each : messages) {
      all.remove(each.number());
      pending -= each.samples();
    }
    trim();
  }

  private void trim() {
    while (epochs.size() > 1 && epochs.firstEntry().getValue().isOver()) {
      epochs.pollFirstEntry();
    }
  }

  /// The number that the next message will get.
  long next() {
    return next;
  }

  /// The number of the oldest queued message, or else of the next one.
  long oldest() {
    return all.isEmpty() ? next : all.firstKey();
  }

  /// The number of queued samples.
  long pending() {
    return pending;
  }

  int shards() {
    return current.shards;
  }

  /// All queued messages, including those still being logged.
  Collection<Queued> all() {
    return List.copyOf(all.values());
  }
}
