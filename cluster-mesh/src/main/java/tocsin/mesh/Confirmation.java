package tocsin.mesh;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import tocsin.replica.WriteResult;

/// Tracks a write, or a batch of writes, until the local disk and the peers have answered. Confined
/// to the loop of the map.
final class Confirmation {
  private final CompletableFuture<Void> stage = new CompletableFuture<>();
  private final CompletableFuture<WriteResult> result = new CompletableFuture<>();
  private final boolean awaitsAllPeers;
  private final List<Asked> asked = new ArrayList<>(2);
  private long deadlineNanos;
  private Predicate<String> isWorthWaitingFor = _ -> false;
  private @Nullable Exception diskError;
  private boolean durable;
  private boolean replicated;
  private boolean timedOut;
  private int pending;

  Confirmation(long deadlineNanos, boolean awaitsAllPeers) {
    this.deadlineNanos = deadlineNanos;
    this.awaitsAllPeers = awaitsAllPeers;
  }

  /// For `ReplicatedMap.put`: waits for the disk however long it takes.
  CompletableFuture<Void> stage() {
    return stage;
  }

  /// For `ReplicatedMap.write`: completes by the deadline.
  CompletableFuture<WriteResult> result() {
    return result;
  }

  /// Registers a peer that must acknowledge this many keys. Call it before the disk answers.
  Asked asked(String peer, int keys) {
    var next = new Asked(peer, keys);
    asked.add(next);
    pending++;
    return next;
  }

  /// Goes on waiting after the deadline while a peer that has not answered passes a test.
  void waitLongerFor(Predicate<String> peers) {
    isWorthWaitingFor = peers;
  }

  void postpone(long nanos) {
    deadlineNanos += nanos;
  }

  void durable() {
    durable = true;
    check();
  }

  void failed(Exception failure) {
    diskError = failure;
    stage.completeExceptionally(failure);
    check();
  }

  /// The outstanding acknowledgements of one peer.
  final class Asked {
    private final String peer;
    private int left;

    private Asked(String peer, int keys) {
      this.peer = peer;
      this.left = keys;
    }

    /// The peer answered for one key.
    void acknowledged(boolean stored) {
      if (!stored) {
        lost();
      } else if (left > 0 && --left == 0) {
        replicated = true;
        pending--;
        check();
      }
    }

    /// The peer will not store one of the keys.
    void lost() {
      if (left > 0) {
        left = 0;
        pending--;
        check();
      }
    }
  }

  /// Stops waiting if the deadline has passed. Returns whether peers were asked and none has
  /// confirmed.
  boolean expire(long nowNanos) {
    if (!isOpen() || nowNanos - deadlineNanos < 0) {
      return false;
    }
    if (asked.stream().anyMatch(each -> each.left > 0 && isWorthWaitingFor.test(each.peer))) {
      return false;
    }
    timedOut = true;
    check();
    return pending > 0 && !replicated;
  }

  boolean isOpen() {
    return !result.isDone();
  }

  private void check() {
    if (!timedOut && pending > 0 && (awaitsAllPeers || !replicated)) {
      return;
    }
    if (durable) {
      stage.complete(null);
      result.complete(
          replicated ? new WriteResult.Replicated() : new WriteResult.LocalOnly(reason()));
    } else if (diskError != null) {
      result.complete(new WriteResult.Failed(String.valueOf(diskError.getMessage())));
    } else if (timedOut) {
      result.complete(
          new WriteResult.Failed(
              "the write is taking too long: this member is short of CPU, or its disk"
                  + " is slow"));
    }
  }

  private WriteResult.Reason reason() {
    if (asked.isEmpty()) {
      return WriteResult.Reason.NO_PEERS;
    }
    return pending == 0 ? WriteResult.Reason.PEERS_FAILED : WriteResult.Reason.TIMEOUT;
  }
}
