package tocsin.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.LongStream;
import tocsin.mesh.swim.SwimTiming;

/// Counts false suspicions under one kind of fault, and measures how long detecting a crash takes
/// meanwhile.
public enum SwimTrial {
  /// `a` is paused repeatedly while responses are in flight, each time for less than the suspicion
  /// timeout.
  STARVED(5) {
    @Override
    void trouble(SwimMesh mesh, Random random) {
      mesh.slowest(Duration.ofMillis(120));
      for (int i = 0; i < 60; i++) {
        mesh.pause("a", Duration.ofMillis(600 + random.nextInt(600)));
        mesh.advance(Duration.ofMillis(1_210 + random.nextInt(200)));
      }
    }
  },
  /// The packets of `a` are delayed.
  SLOW_LINK(5) {
    @Override
    void trouble(SwimMesh mesh, Random random) {
      mesh.slow("a", Duration.ofMillis(260 + random.nextInt(80)));
      mesh.advance(Duration.ofMinutes(2));
      mesh.slow("a", Duration.ZERO);
    }
  },
  /// `a` and `b` cannot reach each other.
  DIVIDED(4) {
    @Override
    void trouble(SwimMesh mesh, Random random) {
      mesh.cut("a", "b");
      mesh.cut("b", "a");
      mesh.advance(Duration.ofMinutes(1));
      mesh.heal();
    }
  },
  /// `c` receives nothing until just before its suspicion would expire.
  DEAF(3) {
    @Override
    void trouble(SwimMesh mesh, Random random) {
      mesh.cut("a", "c");
      mesh.cut("b", "c");
      mesh.advance(Duration.ofMillis(1_300));
      mesh.heal();
      mesh.advance(Duration.ofSeconds(5));
    }
  },
  /// A quarter of all packets is lost.
  LOSS(5) {
    @Override
    void trouble(SwimMesh mesh, Random random) {
      mesh.lose(0.25);
      mesh.advance(Duration.ofMinutes(3));
    }
  };

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private final int members;

  SwimTrial(int members) {
    this.members = members;
  }

  abstract void trouble(SwimMesh mesh, Random random);

  /// The results of several seeds.
  ///
  /// @param byTroubled suspicions raised by the faulty member
  /// @param byOthers suspicions raised by the others
  /// @param falselyMissed how often a running member was declared dead
  /// @param detectedMillis the sorted times to detect the crash
  record Outcome(long byTroubled, long byOthers, long falselyMissed, List<Long> detectedMillis) {

    long detected(double share) {
      return Detection.at(detectedMillis, share);
    }

    @Override
    public String toString() {
      return String.format(
          Locale.ROOT,
          "suspicions by a %d, by others %d, falsely dead %d, detected p50 %d ms," + " last %d ms",
          byTroubled,
          byOthers,
          falselyMissed,
          detected(0.5),
          detected(1));
    }
  }

  /// Runs this trial under each seed from 0.
  Outcome run(long seeds) {
    List<Outcome> each = LongStream.range(0, seeds).mapToObj(this::runSeed).toList();
    var detected = new ArrayList<Long>();
    each.forEach(one -> detected.addAll(one.detectedMillis()));
    return new Outcome(
        each.stream().mapToLong(Outcome::byTroubled).sum(),
        each.stream().mapToLong(Outcome::byOthers).sum(),
        each.stream().mapToLong(Outcome::falselyMissed).sum(),
        detected.stream().sorted().toList());
  }

  private Outcome runSeed(long seed) {
    var random = new Random(seed);
    // The silence timeout would hide whether the other defences work.
    var mesh = new SwimMesh(random.nextLong(), SwimTiming.defaults(), Duration.ZERO);
    List<String> names = List.of("a", "b", "c", "d", "e").subList(0, members);
    names.forEach(name -> mesh.start(name, names));
    mesh.advance(Duration.ofMillis(5_000 + random.nextInt(500)));
    mesh.witness();
    trouble(mesh, random);
    long byTroubled = mesh.accusationsBy("a"::equals);
    long byOthers = mesh.accusationsBy(name -> !name.equals("a"));
    int falselyMissed = mesh.falselyMissed();
    String victim = names.getLast();
    mesh.kill(victim);
    long detected = mesh.until(TIMEOUT, () -> mesh.isGone(victim)).toMillis();
    return new Outcome(byTroubled, byOthers, falselyMissed, List.of(detected));
  }

  /// Prints the results of all trials: `SwimTrial SEEDS`.
  public static void main(String[] arguments) {
    long seeds = arguments.length > 0 ? Long.parseLong(arguments[0]) : 50;
    for (SwimTrial trial : values()) {
      System.out.println(trial + ": " + trial.run(seeds));
    }
  }
}
