package tocsin.jepsen.fault;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import tocsin.jepsen.history.Event;
import tocsin.jepsen.history.Event.Outcome;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.RemoteStorage;
import tocsin.jepsen.process.WebhookSink;
import tocsin.jepsen.process.WebhookSink.Answer;

/// Injects and heals faults, in processes and containers alike.
public final class Faults implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofMinutes(3);

  private final Cluster cluster;
  private final Sinks sinks;
  private final RandomGenerator random;
  private final NetworkFaults networkFaults;
  private final Clocks clocks;
  private final List<Event> crashes = new ArrayList<>();
  private int interval = 5;

  /// The external services that can be made to fail.
  public record Sinks(WebhookSink pages, RemoteStorage storage) {}

  /// Faults for a cluster, with victims drawn from `random`.
  public Faults(Cluster cluster, Sinks sinks, RandomGenerator random) {
    this.cluster = cluster;
    this.sinks = sinks;
    this.random = random;
    this.networkFaults = new NetworkFaults(cluster);
    this.clocks = new Clocks(cluster);
  }

  /// Starts a fault, and returns its description for the history.
  public String begin(Fault fault) {
    Member victim = cluster.anyone(random);
    return switch (fault) {
      case KILL -> killed(victim);
      case TORN_TAIL -> killed(victim) + damage(victim, this::tear);
      case CORRUPT_TAIL -> killed(victim) + damage(victim, this::corrupt);
      case KILL_SOME -> killed(others(victim));
      case KILL_ALL -> killed(cluster.members());
      case PAUSE -> done(victim, victim.daemon()::pause);
      case ROLLING_RESTART -> rolled();
      case ROLLING_CHANGE -> changed();
      case ROLLING_UPGRADE -> upgraded();
      case SCALE -> grown();
      case STALE_NAMES -> misled(victim);
      case RECEIVER_DOWN -> answering(503, Duration.ZERO);
      case RECEIVER_BUSY -> answering(429, Duration.ZERO);
      case RECEIVER_SLOW -> answering(200, Duration.ofSeconds(3));
      case RECEIVER_HANGS -> silent();
      case STORAGE_DOWN -> storing(503, Duration.ZERO);
      case STORAGE_SLOW -> storing(200, Duration.ofSeconds(2));
      case DISK_FULL -> victim.name() + " " + victim.volume().fill() + " bytes";
      case ISOLATE -> divided(List.of(victim));
      case HALVES -> divided(half());
      case BRIDGE -> bridged(victim);
      case RING -> ringed();
      case ONE_WAY -> done(victim, () -> networkFaults.deafen(victim)) + " receives nothing";
      case NARROW -> done(victim, () -> networkFaults.narrow(victim)) + " sends 64 kbit/s";
      case LOSS -> lost("0.33");
      case DELAY -> late();
      case CLOCK_JUMP -> jumped(victim);
      case CLOCK_DRIFT -> drifted(victim);
    };
  }

  /// Undoes every fault and waits until all members answer.
  public void heal() {
    sinks.pages().answerWith(new Answer(200, Duration.ZERO));
    sinks.storage().answerWith(new Answer(200, Duration.ZERO));
    networkFaults.heal();
    cluster.shrink();
    cluster.nameAll();
    clocks.heal();
    for (Member member : cluster.members()) {
      member.daemon().resume();
      member.volume().empty();
      if (!member.daemon().isAlive()) {
        restart(member);
      }
    }
    for (Member member : cluster.members()) {
      awaitReady(member);
    }
  }

  /// For each killed member, an event just before the signal and one just before its restart.
  public List<Event> crashes() {
    return List.copyOf(crashes);
  }

  private static void awaitReady(Member member) {
    try {
      member.awaitReady(TIMEOUT);
    } catch (AssertionError e) {
      throw new AssertionError(e.getMessage() + "\n" + member.daemon().tail(), e);
    }
  }

  @Override
  public void close() {
    clocks.close();
  }

  private static String done(Member victim, Runnable deed) {
    deed.run();
    return victim.name();
  }

  private List<Member> others(Member one) {
    return cluster.members().stream().filter(member -> !member.equals(one)).toList();
  }

  private String lost(String probability) {
    networkFaults.lose(probability);
    return probability + " of all packets";
  }

  private String late() {
    networkFaults.delay(Duration.ofMillis(150), Duration.ofMillis(100), random.nextLong());
    return "50 to 250 ms";
  }

  private String jumped(Member victim) {
    var by = Duration.ofSeconds(random.nextInt(-120, 121));
    Clocks.jump(victim, by);
    return victim.name() + " by " + by.toSeconds() + " s";
  }

  private String drifted(Member victim) {
    boolean fast = random.nextBoolean();
    clocks.drift(victim, fast);
    return victim.name() + " runs a tenth too " + (fast ? "fast" : "slow");
  }

  private String grown() {
    cluster.grow();
    return cluster.members().size() + " members";
  }

  /// Restarts a member with stale DNS records, so that its former peers must find it.
  private String misled(Member victim) {
    String address = victim.place().host().address();
    String net = address.substring(0, address.lastIndexOf('.') + 1);
    cluster.name(List.of(net + "201", net + "202", net + "203"));
    killed(victim);
    restart(victim);
    return victim.name() + " was restarted with stale DNS records";
  }

  private String killed(Member victim) {
    return killed(List.of(victim));
  }

  private String killed(List<Member> victims) {
    for (Member victim : victims) {
      recordCrash(victim, Outcome.INVOKED);
      victim.daemon().signal("KILL");
    }
    victims.forEach(member -> member.daemon().awaitEnd());
    return names(victims);
  }

  private void restart(Member member) {
    recordCrash(member, Outcome.OK);
    member.start();
  }

  private void recordCrash(Member member, Outcome outcome) {
    crashes.add(new Event(Instant.now(), "crashes", "down", outcome, member.name(), "", ""));
  }

  private static String names(List<Member> members) {
    return String.join(",", members.stream().map(Member::name).toList());
  }

  private String storing(int status, Duration after) {
    sinks.storage().answerWith(new Answer(status, after));
    return said(status, after);
  }

  private String answering(int status, Duration after) {
    sinks.pages().answerWith(new Answer(status, after));
    return said(status, after);
  }

  private String silent() {
    sinks.pages().answerWith(Answer.NONE);
    return "no answer";
  }

  private static String said(int status, Duration after) {
    return status + (after.isZero() ? "" : " after " + after.toSeconds() + " s");
  }

  private String rolled() {
    return rolled(_ -> {});
  }

  /// @param meanwhile done to each while it does not run
  private String rolled(Consumer<Member> meanwhile) {
    for (Member member : cluster.members()) {
      member.daemon().terminate();
      meanwhile.accept(member);
      member.start();
      awaitReady(member);
    }
    return "all in turn";
  }

  private String upgraded() {
    return rolled(Member::changeVersion) + ", to the other version";
  }

  /// The file's interval grows by a second each time, so that old and new differ.
  private String changed() {
    int next = interval + 1;
    cluster.reconfigure("group_interval: " + interval + "s", "group_interval: " + next + "s");
    interval = next;
    return rolled() + ", group_interval " + next + " s";
  }

  private List<Member> half() {
    var shuffled = new ArrayList<>(cluster.members());
    for (int i = shuffled.size() - 1; i > 0; i--) {
      int other = random.nextInt(i + 1);
      Member swapped = shuffled.get(i);
      shuffled.set(i, shuffled.get(other));
      shuffled.set(other, swapped);
    }
    return shuffled.subList(0, shuffled.size() / 2);
  }

  private String divided(List<Member> side) {
    List<Member> rest = new ArrayList<>(cluster.members());
    rest.removeAll(side);
    networkFaults.cut(side, rest);
    return names(side) + " | " + names(rest);
  }

  private String bridged(Member bridge) {
    List<Member> others = new ArrayList<>(cluster.members());
    others.remove(bridge);
    List<Member> left = others.subList(0, others.size() / 2);
    List<Member> right = others.subList(others.size() / 2, others.size());
    networkFaults.cut(left, right);
    return names(left) + " | " + names(right) + ", " + bridge.name() + " on both sides";
  }

  private String ringed() {
    cluster.grow();
    List<Member> all = cluster.members();
    for (int i = 0; i < all.size(); i++) {
      for (int other = i + 2; other < all.size(); other++) {
        if (other - i < all.size() - 1) {
          networkFaults.cut(List.of(all.get(i)), List.of(all.get(other)));
        }
      }
    }
    return names(all) + ", each with the one before and the one after it";
  }

  private interface Damage {
    String to(RandomAccessFile file) throws IOException;
  }

  /// Damages the newest file that is written to as a log.
  private static String damage(Member victim, Damage damage) {
    Optional<Path> newest = newestLog(victim.folder());
    if (newest.isEmpty()) {
      return " (no log to damage)";
    }
    try (var file = new RandomAccessFile(newest.get().toFile(), "rw")) {
      return damage.to(file) + " of " + newest.get().getFileName();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String tear(RandomAccessFile file) throws IOException {
    long cut = Math.min(file.length(), 1 + random.nextInt(16));
    file.setLength(file.length() - cut);
    return " lost " + cut + " bytes";
  }

  private String corrupt(RandomAccessFile file) throws IOException {
    long at = file.length() - Math.min(file.length(), 1 + random.nextInt(64));
    file.seek(at);
    int was = file.read();
    file.seek(at);
    file.write(was ^ 1 << random.nextInt(8));
    return " has a corrupt byte at " + at;
  }

  private static Optional<Path> newestLog(Path folder) {
    try (Stream<Path> files = Files.walk(folder)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> file.toFile().length() > 0)
          .filter(file -> file.toString().contains("log"))
          .max(Comparator.comparingLong(file -> file.toFile().lastModified()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
