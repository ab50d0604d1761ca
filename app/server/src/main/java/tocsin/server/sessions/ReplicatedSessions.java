package tocsin.server.sessions;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import tocsin.loop.LoopThread;
import tocsin.mesh.MeshView;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.WriteResult;
import tocsin.server.http.EndedSessions;
import tocsin.server.member.cluster.MeshPart;

/// Keeps the ended sessions in a replicated map, and a copy that requests read without its loop.
public final class ReplicatedSessions implements EndedSessions {
  /// Further logouts fail until cookies expire.
  private static final int MAX_ENTRIES = 100_000;

  /// For how long after the start a session waits for the logouts that this member has missed.
  /// Higher delays the console while the peers are down, or run a release without the map.
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(15);

  private static final Duration POLL_INTERVAL = Duration.ofMillis(100);
  private static final Duration WRITE_TIMEOUT = Duration.ofSeconds(30);

  private final MeshPart mesh;
  private final LoopThread loop;
  private final ReplicatedMap<String, Instant> map;
  private final Set<String> ended = ConcurrentHashMap.newKeySet();
  private final long openedNanos = System.nanoTime();
  private volatile boolean isCaughtUp;

  /// Opens the map. Call it on `loop`.
  public ReplicatedSessions(MeshPart mesh, LoopThread loop) {
    this.mesh = mesh;
    this.loop = loop;
    map = mesh.replication().open(EndedSessionSchema.MAP, loop);
    map.forEach((session, _) -> ended.add(session));
    map.watch((session, _, after) -> {
      if (after.isPresent()) {
        ended.add(session);
      } else {
        ended.remove(session);
      }
    });
  }

  @Override
  public boolean contains(String session) throws InterruptedException {
    while (!isCaughtUp && !ended.contains(session)) {
      if (System.nanoTime() - openedNanos > CATCH_UP_TIMEOUT.toNanos() || isInSync()) {
        isCaughtUp = true;
      } else {
        Thread.sleep(POLL_INTERVAL);
      }
    }
    return ended.contains(session);
  }

  private boolean isInSync() {
    List<MeshView.Peer> peers =
        mesh.inDetail().maps().stream()
            .filter(each -> each.name().equals(EndedSessionSchema.MAP.name()))
            .flatMap(each -> each.peers().stream())
            .toList();
    return peers.isEmpty() ? mesh.isSettled() : peers.stream().anyMatch(MeshView.Peer::inSync);
  }

  @Override
  public void add(String session, Instant expiry) throws IOException, InterruptedException {
    if (ended.contains(session)) {
      return;
    }
    if (ended.size() >= MAX_ENTRIES) {
      throw new IOException("more than " + MAX_ENTRIES + " sessions have ended recently");
    }
    try {
      WriteResult result =
          loop.ask(() -> map.write(session, expiry))
              .thenCompose(written -> written)
              .get(WRITE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (result instanceof WriteResult.Failed) {
        throw new IOException("the member's disk refused the write");
      }
    } catch (ExecutionException | TimeoutException e) {
      throw new IOException("the member is too busy", e);
    }
  }
}
