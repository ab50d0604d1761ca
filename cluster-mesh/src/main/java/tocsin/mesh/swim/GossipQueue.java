package tocsin.mesh.swim;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The updates that are still being gossiped. Each is sent a number of times that is logarithmic in
/// the cluster size, least sent first. Receiving an update counts against its budget, or a large
/// cluster would gossip for minutes after starting. This is the feedback of Demers et al.,
/// *Epidemic Algorithms for Replicated Database Maintenance* (1987).
final class GossipQueue {
  private static final int MULTIPLIER = 4;

  /// The number of transmissions that one reception counts as.
  private static final int RECEPTION_WEIGHT = 4;

  /// Suspicions by different members are separate updates.
  private record Key(String name, String by) {}

  private static final class Pending {
    private final Claim claim;
    private final long order;
    private int times;

    private Pending(Claim claim, long order) {
      this.claim = claim;
      this.order = order;
    }
  }

  private final Map<Key, Pending> pending = new HashMap<>();
  private long order;

  boolean isEmpty() {
    return pending.isEmpty();
  }

  void add(Claim claim) {
    pending
        .values()
        .removeIf(each -> each.claim.name().equals(claim.name()) && claim.beats(each.claim));
    pending.put(new Key(claim.name(), claim.by()), new Pending(claim, order++));
  }

  /// Counts the reception of an update.
  void heard(Claim claim) {
    Pending each = pending.get(new Key(claim.name(), claim.by()));
    if (each != null && each.claim.equals(claim)) {
      each.times += RECEPTION_WEIGHT;
    }
  }

  /// Returns the next updates to send, and drops those sent often enough.
  List<Claim> next(int max, int members) {
    if (pending.isEmpty()) {
      return List.of();
    }
    List<Pending> chosen =
        pending.values().stream()
            .sorted(
                Comparator.<Pending>comparingInt(each -> each.times)
                    .thenComparingLong(each -> each.order))
            .limit(max)
            .toList();
    int limit = MULTIPLIER * (32 - Integer.numberOfLeadingZeros(members));
    var claims = new ArrayList<Claim>(chosen.size());
    for (Pending each : chosen) {
      claims.add(each.claim);
      each.times++;
      if (each.times >= limit) {
        pending.remove(new Key(each.claim.name(), each.claim.by()), each);
      }
    }
    return claims;
  }
}
