package tocsin.simulation;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import tocsin.mesh.Mesh;
import tocsin.mesh.MeshTiming;
import tocsin.server.configs.Change;
import tocsin.server.configs.ConfigStore;
import tocsin.server.configs.Content;
import tocsin.server.configs.DocumentKey;
import tocsin.server.configs.History;
import tocsin.server.configs.Tenant;
import tocsin.simulation.ConfigChecker.Outcome;
import tocsin.simulation.ConfigChecker.Write;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;

/// Clients store and delete configuration on random members, under crashes, partitions, lost
/// messages, failing disks, pauses and wrong clocks.
final class ConfigScenario {
  private static final List<String> NAMES = List.of("a", "b", "c");
  private static final int KEYS = 10;

  private final SimLoop loop = new SimLoop();
  private final SplittableRandom random;
  private final SimNetwork network;
  private final Map<String, SimDisk> disks = new TreeMap<>();
  private final Map<String, Member> live = new TreeMap<>();
  private final Map<String, Write> writes = new LinkedHashMap<>();

  private final class Member {
    final Skewed clock = new Skewed(loop, Duration.ofMillis(random.nextLong(-3_000, 3_000)));
    final ConfigStore store;
    CompletableFuture<Void> applied = CompletableFuture.completedFuture(null);

    Member(String name) {
      var mesh =
          new Mesh(
              network.plug(name, clock),
              disks.get(name),
              MeshTiming.defaults(),
              new PrometheusRegistry(),
              Optional.empty());
      store = new ConfigStore(mesh, clock, name, ConfigStore.Capacity.ofHeap(1 << 30));
    }
  }

  /// Starts a settled cluster.
  ConfigScenario(long seed) {
    random = new SplittableRandom(seed);
    network = new SimNetwork(loop, random.split());
    NAMES.forEach(name -> disks.put(name, new SimDisk(loop, random.split())));
    startAll();
    loop.advance(Duration.ofSeconds(10));
  }

  Collection<Write> writes() {
    return writes.values();
  }

  List<Function<DocumentKey, History>> members() {
    return live.values().stream()
        .<Function<DocumentKey, History>>map(member -> member.store::history)
        .toList();
  }

  /// Writes under faults, and then heals them.
  void runWithFaults() {
    for (int round = 0; round < 60; round++) {
      breakSomething();
      NAMES.stream().filter(_ -> random.nextBoolean()).forEach(name -> write(name, _ -> {}));
      loop.advance(Duration.ofMillis(random.nextLong(1, 1_500)));
    }
    network.loss(0);
    network.slowest(Duration.ofMillis(40));
    network.healAll();
    disks
        .values()
        .forEach(disk -> {
          disk.refuse(0);
          disk.full(false);
        });
    startAll();
    loop.advance(Duration.ofSeconds(90));
  }

  /// Writes while messages are slow and a member pauses, but all stay in the cluster.
  ///
  /// @return the writes that some member lacked when they were acknowledged
  List<String> runWithDelays() {
    var unreadable = new ArrayList<String>();
    network.slowest(Duration.ofMillis(600));
    for (int round = 0; round < 10; round++) {
      live.get(anyone()).clock.pause(Duration.ofMillis(random.nextLong(3_000)));
      write(
          anyone(),
          write -> {
            if (!members().stream()
                .allMatch(member -> authors(member.apply(write.key())).contains(write.author()))) {
              unreadable.add(write.author());
            }
          });
      loop.advance(Duration.ofSeconds(12));
    }
    return unreadable;
  }

  private void startAll() {
    NAMES.forEach(name -> live.computeIfAbsent(name, Member::new));
  }

  private String anyone() {
    return NAMES.get(random.nextInt(NAMES.size()));
  }

  private void breakSomething() {
    String name = anyone();
    Optional<Member> member = Optional.ofNullable(live.get(name));
    switch (random.nextInt(14)) {
      case 0, 1 ->
          member.ifPresent(victim -> {
            live.remove(name);
            victim.clock.die();
            disks.get(name).crash();
            network.unplug(name);
          });
      case 2, 3, 4 -> startAll();
      case 5 -> network.loss(random.nextInt(3) * 0.15);
      case 6 -> network.cut(name, anyone());
      case 7 ->
          NAMES.forEach(other -> {
            network.cut(name, other);
            network.cut(other, name);
          });
      case 8 -> network.healAll();
      case 9 -> disks.get(name).refuse(random.nextInt(3) * 0.1);
      case 10 -> disks.values().forEach(disk -> disk.full(random.nextInt(3) == 0));
      case 11 ->
          member.ifPresent(
              victim -> victim.clock.pause(Duration.ofMillis(random.nextLong(100, 8_000))));
      case 12 -> network.slowest(Duration.ofMillis(1 + random.nextInt(1_500)));
      default ->
          member.ifPresent(
              victim -> victim.clock.skew(Duration.ofMinutes(random.nextLong(-360, 360))));
    }
  }

  private void write(String name, Consumer<Write> whenAcknowledged) {
    Member member = live.get(name);
    DocumentKey key = DocumentKey.group(Tenant.DEFAULT, "n", "g" + random.nextInt(KEYS));
    // Beyond the limit of versions, a dropped write could not be distinguished from a lost one.
    if (member == null
        || !member.applied.isDone()
        || writes().stream().filter(each -> each.key().equals(key)).count()
            == History.MAX_VERSIONS) {
      return;
    }
    History known = member.store.history(key);
    String author = "write " + writes.size();
    boolean deletes = known.content().isPresent() && random.nextInt(3) == 0;
    var write =
        new Write(
            author,
            key,
            deletes ? Optional.empty() : Optional.of(Content.of(author)),
            authors(known),
            Outcome.UNKNOWN);
    writes.put(author, write);
    // A deletion names its base, as the editor does, so that it never deletes a deletion.
    ConfigStore.Write started =
        member.store.write(
            key,
            write.content(),
            author,
            deletes ? Optional.of(known.version()) : Optional.empty());
    member.applied = started.applied();
    var _ =
        started
            .acknowledged()
            .whenComplete((_, failure) -> {
              writes.put(
                  author, write.with(failure == null ? Outcome.ACKNOWLEDGED : Outcome.REFUSED));
              if (failure == null) {
                whenAcknowledged.accept(write);
              }
            });
  }

  private static Set<String> authors(History history) {
    return history.versions().stream().map(Change::author).collect(Collectors.toSet());
  }
}
