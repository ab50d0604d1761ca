package tocsin.mesh.swim;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// All known peers by name, and the order in which they are probed.
final class Roster {
  /// Members beyond this number are rejected.
  static final int LIMIT = 8_192;

  private final TreeMap<String, MemberState> others = new TreeMap<>();
  private final List<String> round = new ArrayList<>();
  private final Random random;

  Roster(Random random) {
    this.random = random;
  }

  @Nullable MemberState of(String name) {
    return others.get(name);
  }

  /// Returns false at the limit.
  boolean add(MemberState met) {
    if (others.size() >= LIMIT) {
      return false;
    }
    others.put(met.claim().name(), met);
    // A random position in the rest of the round avoids a fixed probe order.
    round.add(random.nextInt(round.size() + 1), met.claim().name());
    return true;
  }

  Collection<MemberState> all() {
    return others.values();
  }

  /// The number of live members, including this one.
  int members() {
    return 1 + (int) others.values().stream().filter(MemberState::isMember).count();
  }

  List<Claim> claims(Predicate<MemberState> which) {
    return others.values().stream().filter(which).map(MemberState::claim).toList();
  }

  /// A random sample of the matching peers.
  List<Claim> some(int max, Predicate<MemberState> which) {
    var found = new ArrayList<>(claims(which));
    Collections.shuffle(found, random);
    return found.size() <= max ? found : found.subList(0, max);
  }

  /// The next peers to probe. Each is probed once in a shuffled round.
  List<Claim> turn(int max) {
    var turn = new ArrayList<Claim>();
    for (int looked = 0; looked <= others.size() && turn.size() < max; looked++) {
      if (round.isEmpty()) {
        round.addAll(others.keySet());
        Collections.shuffle(round, random);
      }
      if (round.isEmpty()) {
        return turn;
      }
      MemberState next = others.get(round.removeLast());
      if (next != null && next.isMember() && !turn.contains(next.claim())) {
        turn.add(next.claim());
      }
    }
    return turn;
  }

  /// Returns whether any member matched.
  boolean forget(Predicate<MemberState> which) {
    return others.values().removeIf(which);
  }
}
