package tocsin.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.server.member.Member;
import tocsin.storage.block.BlockFolders;
import tocsin.testkit.SimLoop;

/// Whole members in one virtual time, with their network, their disks and a receiver. No member
/// runs until it is started.
final class SimCluster implements AutoCloseable {
  /// The stores sync their files often, which is free in memory.
  private static final Path IN_MEMORY = Path.of("/dev/shm");

  final SimLoop time = new SimLoop();
  final SimSetup setup = new SimSetup();
  final SimReceiver receiver = new SimReceiver(time);
  final SimNetwork network;

  /// The members that clients cannot reach.
  final Set<String> outOfService = new HashSet<>();

  /// The capabilities with which each member last joined.
  final Map<String, Set<String>> announced = new TreeMap<>();

  private final SplittableRandom random;
  private final List<String> names;
  private final Path folder;
  private final Map<String, SimDisk> disks = new TreeMap<>();
  private final Map<String, SimMember> live = new TreeMap<>();

  SimCluster(SplittableRandom random, int members) {
    this.random = random;
    network = new SimNetwork(time, random.split());
    names = List.of("a", "b", "c", "d", "e").subList(0, members);
    try {
      folder =
          Files.isWritable(IN_MEMORY)
              ? Files.createTempDirectory(IN_MEMORY, "tocsin")
              : Files.createTempDirectory("tocsin");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  List<String> names() {
    return names;
  }

  /// The members that run, by name.
  Map<String, SimMember> live() {
    return live;
  }

  /// The member that a load balancer picks for a request, if any is left.
  Optional<SimMember> balance(RandomGenerator choice) {
    List<SimMember> serving =
        live.values().stream()
            .filter(member -> member.isListening() && !outOfService.contains(member.name()))
            .toList();
    return serving.isEmpty()
        ? Optional.empty()
        : Optional.of(serving.get(choice.nextInt(serving.size())));
  }

  /// A request that may block.
  interface Question<T> {
    T put(Member member) throws InterruptedException;
  }

  /// Lets time pass until a member has answered.
  <T> T ask(String name, Question<T> question) {
    SimMember asked = Objects.requireNonNull(live.get(name));
    var answer = asked.call(() -> question.put(asked.member()));
    time.settle();
    while (!answer.isDone()) {
      time.advance(Duration.ofMillis(10));
    }
    return answer.resultNow();
  }

  /// Runs an event at a time on the true clock.
  void at(Instant when, Runnable event) {
    time.after(Duration.between(time.now(), when), event);
  }

  SimDisk disk(String name) {
    return disks.computeIfAbsent(name, _ -> new SimDisk(time, random.split()));
  }

  /// Starts a member, unless it runs.
  void start(String name) {
    if (!live.containsKey(name)) {
      var environment = new SimEnvironment(name, this, disk(name), random.split());
      live.put(name, new SimMember(name, this, folder.resolve(name), environment));
    }
  }

  void startAll() {
    names.forEach(this::start);
  }

  /// Ends a process, if it runs. Its directory keeps nothing of what closing its store writes.
  void crash(String name) {
    SimMember member = live.remove(name);
    if (member == null) {
      return;
    }
    member.loop().die();
    disk(name).crash();
    network.unplug(name);
    Path directory = folder.resolve(name);
    Path image = folder.resolve("crashed");
    try {
      try (Stream<Path> files = Files.walk(directory)) {
        for (Path file : files.toList()) {
          Files.copy(file, image.resolve(directory.relativize(file)));
        }
      }
      member.store().close();
      BlockFolders.remove(directory);
      Files.move(image, directory);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Ends a process once it has handed its work over and closed its files, as on `SIGTERM`.
  void stop(String name) {
    var _ = Objects.requireNonNull(live.get(name)).shutDown().thenRunAsync(() -> crash(name), time);
  }

  /// Ends a process, and gives its member an empty disk.
  void loseDisk(String name) {
    crash(name);
    disks.remove(name);
    try {
      BlockFolders.remove(folder.resolve(name));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /// Cuts the links between two members.
  void cut(String one, String other) {
    network.cut(one, other);
    network.cut(other, one);
  }

  void isolate(String name) {
    names.stream().filter(other -> !other.equals(name)).forEach(other -> cut(name, other));
  }

  /// Lets a member run only for fractions of a second, between pauses of up to four seconds.
  /// Returns the end of the last pause.
  Instant starve(String name, Instant from, Instant to, RandomGenerator choice) {
    Instant next = from;
    Instant end = from;
    while (next.isBefore(to)) {
      var pause = Duration.ofMillis(choice.nextLong(100, 4_000));
      at(next, () -> pause(name, pause));
      end = next.plus(pause);
      next = end.plusMillis(choice.nextLong(10, 300));
    }
    return end;
  }

  /// Makes each task of these members take some time, also after their restarts.
  void slowDown(List<String> members, Duration taskTime) {
    setup.taskTimes = members.stream().collect(Collectors.toMap(name -> name, _ -> taskTime));
    live.forEach((name, member) ->
        member.environment().cpu.taskTime(setup.taskTimes.getOrDefault(name, Duration.ZERO)));
  }

  /// Stops and starts each member in turn, within six minutes for three.
  void roll(Instant from, RandomGenerator choice) {
    Instant next = from;
    for (String name : names().reversed()) {
      Instant back = next.plusMillis(choice.nextLong(15_000, 60_000));
      at(next, () -> stop(name));
      at(back, () -> start(name));
      next = back.plusMillis(choice.nextLong(10_000, 60_000));
    }
  }

  /// Stops a member's process for a while.
  void pause(String name, Duration span) {
    Objects.requireNonNull(live.get(name)).loop().pause(span);
    network.unresponsive(name, span);
  }

  /// Ends all partitions and packet loss.
  void heal() {
    network.healAll();
    network.loss(0);
  }

  @Override
  public void close() {
    try {
      for (SimMember member : live.values()) {
        member.store().close();
      }
      BlockFolders.remove(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
