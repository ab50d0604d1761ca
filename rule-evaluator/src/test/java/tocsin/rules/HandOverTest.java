package tocsin.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.cluster.RendezvousHash;
import tocsin.labels.Labels;
import tocsin.promql.value.StaleMarker;
import tocsin.rules.schedule.RuleManager;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;
import tocsin.testkit.Skewed;
import tocsin.yaml.Problems;

/// What a remote storage receives while groups change owners, in virtual time.
class HandOverTest {
  private static final Duration INTERVAL = Duration.ofSeconds(15);
  private static final int GROUPS = 24;

  private final SimLoop loop = new SimLoop();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final Map<Labels, List<SampleSink.Sample>> stored = new HashMap<>();
  private Random random;
  private boolean acceptsWrites = true;

  /// A member with a remote-write queue. Each result has one series that lasts, and one that ends
  /// with the next evaluation.
  private final class Member implements Expressions, SampleSink, GroupOwnership {
    private final String name;
    private final Skewed process = new Skewed(loop, Duration.ZERO);
    private final ArrayDeque<Sample> queue = new ArrayDeque<>();
    private final RuleManager manager;
    private long sent;

    Member(String name) {
      this.name = name;
      var dependencies =
          new RuleDependencies(
              process,
              task -> process.after(Duration.ofMillis(random.nextInt(1_000)), task),
              network.start(name),
              this,
              this,
              _ -> {},
              (text, _) -> text,
              this,
              new RuleMetrics(new PrometheusRegistry()));
      var opened =
          RuleManager.open(
              dependencies,
              new RuleSettings(
                  INTERVAL,
                  Duration.ZERO,
                  Duration.ofMinutes(1),
                  "http://tocsin",
                  Labels.EMPTY,
                  RuleSettings.Operation.DEFAULT));
      loop.advance(Duration.ofMillis(20));
      manager = opened.join();
      String yaml =
          IntStream.range(0, GROUPS)
              .mapToObj(i -> "{name: g%d, rules: [{record: r%d, expr: e}]}".formatted(i, i))
              .collect(Collectors.joining(",", "groups: [", "]"));
      var _ = manager.update(RuleFile.read("r.yml", yaml, _ -> {}, new Problems()));
      send();
    }

    private void send() {
      while (acceptsWrites && !queue.isEmpty()) {
        Sample sample = queue.remove();
        stored.computeIfAbsent(sample.labels(), _ -> new ArrayList<>()).add(sample);
        sent++;
      }
      process.after(Duration.ofMillis(random.nextInt(300)), this::send);
    }

    void kill() {
      process.die();
      network.crash(name);
    }

    @Override
    public Expression compile(String text) {
      return new Expression() {
        @Override
        public String canonical() {
          return text;
        }

        @Override
        public List<Sample> evaluate(long at) {
          return List.of(
              new Sample(Labels.EMPTY, at, 1),
              new Sample(Labels.of("at", Long.toString(at)), at, 1));
        }
      };
    }

    @Override
    public List<Refused> append(List<Sample> samples) {
      queue.addAll(samples);
      return List.of();
    }

    @Override
    public boolean isShared() {
      return true;
    }

    @Override
    public BooleanSupplier whenSent() {
      long end = sent + queue.size();
      return () -> sent >= end;
    }

    @Override
    public String self() {
      return name;
    }

    @Override
    public List<String> order(String group) {
      return RendezvousHash.order(network.seenBy(name), name, group);
    }

    @Override
    public void watch(Runnable listener) {
      network.watch(listener);
    }

    long owned() {
      var groups = manager.groups();
      loop.settle();
      return groups.join().stream()
          .filter(group -> group.owner().orElseThrow().member().equals(name))
          .count();
    }
  }

  private void pass(int seconds) {
    loop.advance(Duration.ofSeconds(seconds).plusMillis(random.nextInt(15_000)));
  }

  /// The times of each lasting series, in the order of their arrival.
  private List<List<Long>> times() {
    return IntStream.range(0, GROUPS)
        .mapToObj(i ->
            stored.get(Labels.of(Labels.METRIC_NAME, "r" + i)).stream()
                .map(SampleSink.Sample::timestampMillis)
                .toList())
        .toList();
  }

  private void assertConsecutive(List<Long> times) {
    assertThat(times)
        .isEqualTo(
            IntStream.range(0, times.size())
                .mapToObj(i -> times.getFirst() + i * INTERVAL.toMillis())
                .toList());
    assertThat(times.getLast())
        .isGreaterThan(loop.now().minus(INTERVAL.multipliedBy(2)).toEpochMilli());
  }

  private void assertEachPointOnceAndEachSeriesEnded() {
    times().forEach(this::assertConsecutive);
    long ended = loop.now().minus(INTERVAL.multipliedBy(3)).toEpochMilli();
    stored.forEach((series, samples) -> {
      if (!series.get("at").isEmpty() && samples.getFirst().timestampMillis() < ended) {
        assertThat(samples)
            .as(series.toString())
            .extracting(each -> StaleMarker.is(each.value()))
            .containsExactly(false, true);
      }
    });
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5})
  void balancingWritesEachPointOnce(long seed) {
    random = new Random(seed);
    var first = new Member("a");
    pass(60);
    var second = new Member("b");
    pass(30);
    var third = new Member("c");
    pass(600);

    assertEachPointOnceAndEachSeriesEnded();
    assertThat(List.of(first, second, third)).allMatch(member -> member.owned() >= 4);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void aGroupStaysUntilItsResultsAreSent(long seed) {
    random = new Random(seed);
    var first = new Member("a");
    pass(60);
    acceptsWrites = false;
    pass(15);
    var second = new Member("b");
    pass(120);
    assertThat(first.owned()).isEqualTo(GROUPS);
    acceptsWrites = true;
    pass(120);

    assertEachPointOnceAndEachSeriesEnded();
    assertThat(second.owned()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void theQueueOfAKilledOwnerIsWrittenAgain(long seed) {
    random = new Random(seed);
    var _ = new Member("a");
    var second = new Member("b");
    pass(120);
    acceptsWrites = false;
    loop.advance(INTERVAL);
    assertThat(second.queue).isNotEmpty();
    second.kill();
    acceptsWrites = true;
    pass(120);

    times().forEach(times -> assertConsecutive(times.stream().distinct().sorted().toList()));
  }
}
