package tocsin.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import tocsin.cluster.ClusterTiming;
import tocsin.mesh.swim.Claim;
import tocsin.mesh.swim.Network;
import tocsin.mesh.swim.Observer;
import tocsin.mesh.swim.Standing;
import tocsin.mesh.swim.Swim;
import tocsin.mesh.swim.SwimTiming;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

/// A simulated cluster that runs only SWIM, on a network with delay and loss.
public final class SwimMesh {
  private final SimLoop loop = new SimLoop();
  private final Random random;
  private final SwimTiming timing;
  private final Duration silenceTimeout;
  private final Map<String, Life> lives = new TreeMap<>();
  private final Set<String> cuts = new HashSet<>();
  private Duration slowest = Duration.ofMillis(2);
  private double loss;
  private final Map<String, Duration> slowLinks = new TreeMap<>();
  private final Set<Accusation> accusations = new LinkedHashSet<>();
  private final List<Miss> misses = new ArrayList<>();
  private boolean witnessed;
  private long packets;
  private long bytes;

  public SwimMesh(long seed, SwimTiming timing) {
    this(seed, timing, ClusterTiming.DEFAULT.silenceTimeout());
  }

  SwimMesh(long seed, SwimTiming timing, Duration silenceTimeout) {
    this.silenceTimeout = silenceTimeout;
    this.random = new Random(seed);
    this.timing = timing;
  }

  /// One member suspected an incarnation of another.
  record Accusation(String by, String of, long incarnation) {}

  /// One member declared a running member dead.
  record Miss(String by, String of) {}

  /// A member's process.
  private final class Life implements Network, Observer {
    private final String name;
    private final Skewed clock = new Skewed(loop, Duration.ZERO);
    private final Swim swim;
    private boolean over;
    private Set<String> seen = Set.of();

    private Life(String name, Set<String> seeds) {
      this.name = name;
      this.swim =
          new Swim(
              name,
              name + ":9094",
              timing,
              silenceTimeout,
              clock,
              this,
              new Swim.IntegrationStatuses(this, new Random(random.nextLong())));
      swim.seeds(seeds);
    }

    @Override
    public void send(String address, byte[] packet) {
      if (over) {
        return;
      }
      packets++;
      bytes += packet.length;
      witness();
      String to = address.substring(0, address.indexOf(':'));
      if (cuts.contains(name + ">" + to) || random.nextDouble() < loss) {
        return;
      }
      Duration delay =
          Duration.ofNanos(1 + random.nextLong(slowest.toNanos()))
              .plus(slowLinks.getOrDefault(name, Duration.ZERO))
              .plus(slowLinks.getOrDefault(to, Duration.ZERO));
      loop.after(delay, () -> arrive(to, address, packet));
    }

    /// Records new suspicions.
    private void witness() {
      if (!witnessed) {
        return;
      }
      for (Claim claim : swim.members()) {
        if (claim.standing() == Standing.SUSPECT && claim.by().equals(name)) {
          accusations.add(new Accusation(name, claim.name(), claim.incarnation()));
        }
      }
    }

    private void arrive(String to, String address, byte[] packet) {
      Life target = lives.get(to);
      if (target != null) {
        target.clock.execute(() -> target.swim.received(packet));
      } else {
        clock.execute(() -> swim.unreachable(address));
      }
    }

    @Override
    public void renew(String address) {
      // Connections do not get stuck here.
    }

    @Override
    public void hangUp(String address) {
      // There are no connections to close.
    }

    @Override
    public void changed() {
      var now = new TreeSet<>(view(name));
      for (String other : seen) {
        if (!now.contains(other) && lives.containsKey(other)) {
          misses.add(new Miss(name, other));
        }
      }
      seen = now;
    }

    @Override
    public void refused(String reason) {
      throw new IllegalStateException(name + " refused: " + reason);
    }

    @Override
    public void impostor(String address) {
      throw new IllegalStateException(name + " has an impostor at " + address);
    }
  }

  /// Starts a member with these seed peers.
  public void start(String name, List<String> known) {
    var seeds = new TreeSet<String>();
    known.forEach(each -> seeds.add(each + ":9094"));
    var life = new Life(name, seeds);
    lives.put(name, life);
    life.clock.execute(life.swim::start);
  }

  /// Kills a member.
  public void kill(String name) {
    Life life = lives.remove(name);
    if (life != null) {
      life.over = true;
      life.clock.die();
    }
  }

  /// Shuts a member down gracefully.
  public void leave(String name) {
    Life life = lives.get(name);
    if (life != null) {
      life.swim.leave();
      kill(name);
    }
  }

  /// SIGSTOP for a while.
  public void pause(String name, Duration span) {
    Life life = lives.get(name);
    if (life != null) {
      life.clock.pause(span);
    }
  }

  /// Cuts one direction.
  public void cut(String from, String to) {
    cuts.add(from + ">" + to);
  }

  /// Adds a delay to a member's packets in both directions.
  public void slow(String name, Duration more) {
    slowLinks.put(name, more);
  }

  /// Starts recording suspicions.
  void witness() {
    witnessed = true;
    accusations.clear();
    misses.clear();
  }

  /// The number of suspicions that the matching members raised.
  long accusationsBy(Predicate<String> accuser) {
    return accusations.stream().filter(each -> accuser.test(each.by())).count();
  }

  /// How often a running member was declared dead.
  int falselyMissed() {
    return misses.size();
  }

  public void heal() {
    cuts.clear();
    loss = 0;
  }

  /// Loses a share of all packets.
  public void lose(double share) {
    loss = share;
  }

  /// How long packets take at most.
  public void slowest(Duration most) {
    slowest = most;
  }

  public void advance(Duration span) {
    loop.advance(span);
  }

  /// Advances time until a condition holds or `most` has passed, and returns the elapsed time.
  public Duration until(Duration most, BooleanSupplier wanted) {
    Duration step = Duration.ofMillis(10);
    Duration passed = Duration.ZERO;
    while (passed.compareTo(most) < 0 && !wanted.getAsBoolean()) {
      loop.advance(step);
      passed = passed.plus(step);
    }
    return passed;
  }

  /// A member's live peers.
  public List<String> view(String name) {
    Life life = lives.get(name);
    return life == null ? List.of() : life.swim.members().stream().map(Claim::name).toList();
  }

  public Set<String> living() {
    return Set.copyOf(lives.keySet());
  }

  /// Whether every running member sees exactly the running members.
  public boolean isAgreed() {
    var agreed = new ArrayList<>(lives.keySet());
    for (String name : lives.keySet()) {
      var expected = new ArrayList<>(agreed);
      expected.remove(name);
      if (!view(name).equals(expected)) {
        return false;
      }
    }
    return true;
  }

  /// Whether no running member considers this one alive.
  public boolean isGone(String name) {
    return lives.keySet().stream()
        .filter(each -> !each.equals(name))
        .noneMatch(each -> view(each).contains(name));
  }

  /// A member's local health score.
  public int unwell(String name) {
    Life life = lives.get(name);
    return life == null ? 0 : life.swim.health().score();
  }

  long packets() {
    return packets;
  }

  long bytes() {
    return bytes;
  }
}
