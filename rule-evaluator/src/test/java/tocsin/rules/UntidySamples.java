package tocsin.rules;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import tocsin.labels.Labels;
import tocsin.rules.SampleSink.Sample;
import tocsin.yaml.Problems;

/// Delivers the samples of a [Workload] with one punctual site, and one that is untidy. Nothing
/// fails.
public final class UntidySamples {
  /// What is untidy about the second site.
  public enum Kind {
    /// Its timestamps are always 3 to 10 minutes old, one or five at a time.
    OLD(5),
    /// They are between 0 and 20 s old, as cAdvisor's are, and at least 12 s apart. Closer ones
    /// would be a backlog when they arrive together.
    JITTER(15),
    /// Its clock loses six seconds in a minute.
    SLOW_CLOCK(15),
    /// Each target pushes once in five minutes.
    SPARSE(5),
    /// Each scrape also has a pod that no other has.
    NEW_PODS(5);

    /// The age of a steady series, which keeps the settle time constant.
    public final Duration settle;

    Kind(int seconds) {
      settle = Duration.ofSeconds(seconds);
    }
  }

  private static final Duration PUNCTUAL = Duration.ofSeconds(5);

  private final Kind kind;
  private final List<RuleGroupSpec> groups;

  /// The requests of both senders, by their time.
  public final NavigableMap<Instant, List<Sample>> requests = new TreeMap<>();

  /// The samples, by the earliest evaluation time that sees them.
  public final NavigableMap<Instant, List<Sample>> visible = new TreeMap<>();

  public UntidySamples(Kind kind, Workload workload, RandomGenerator random, Instant start) {
    this.kind = kind;
    groups = RuleFile.read("rules.yml", workload.rules(), _ -> {}, new Problems());
    workload.scrapes().getFirst().forEach(this::addPunctual);
    for (int second = 0; second < Workload.LENGTH.toSeconds(); second += 15) {
      Instant at = start.plusSeconds(second);
      add(
          at.plus(kind.settle),
          Instant.MIN,
          List.of(new Sample(Labels.of(Labels.METRIC_NAME, "up"), at.toEpochMilli(), 1)));
    }
    workload.scrapes().getLast().forEach(sender(random, start));
  }

  private Consumer<Workload.Scrape> sender(RandomGenerator random, Instant start) {
    return switch (kind) {
      case OLD -> {
        long age = random.nextLong(180_000, 600_000);
        long period = random.nextBoolean() ? 1 : 75_000;
        yield scrape ->
            addLate(
                Instant.ofEpochMilli(
                    Math.ceilDiv(scrape.at().toEpochMilli() + age, period) * period),
                scrape);
      }
      case JITTER -> {
        var previous = new HashMap<Labels, Instant>();
        yield spaced(
            Duration.ofSeconds(12),
            scrape ->
                addLate(
                    previous.merge(
                        target(scrape),
                        scrape.at().plusMillis(random.nextLong(20_000)),
                        BinaryOperator.maxBy(Instant::compareTo)),
                    scrape));
      }
      case SLOW_CLOCK ->
          scrape ->
              addLate(scrape.at().plus(Duration.between(start, scrape.at()).dividedBy(9)), scrape);
      case SPARSE -> spaced(Duration.ofMinutes(5), this::addPunctual);
      case NEW_PODS ->
          scrape -> {
            Sample load = scrape.samples().getFirst();
            Labels pod =
                load.labels()
                    .with("host", load.labels().get("host") + "-" + scrape.at().toEpochMilli());
            addPunctual(scrape);
            addPunctual(
                new Workload.Scrape(
                    scrape.at(), List.of(new Sample(pod, load.timestampMillis(), 0))));
          };
    };
  }

  /// Leaves out the scrapes that follow another of their target too closely.
  private static Consumer<Workload.Scrape> spaced(
      Duration least, Consumer<Workload.Scrape> sender) {
    var next = new HashMap<Labels, Instant>();
    return scrape -> {
      if (!scrape.at().isBefore(next.getOrDefault(target(scrape), Instant.MIN))) {
        next.put(target(scrape), scrape.at().plus(least));
        sender.accept(scrape);
      }
    };
  }

  private static Labels target(Workload.Scrape scrape) {
    return scrape.samples().getFirst().labels();
  }

  private void addPunctual(Workload.Scrape scrape) {
    add(scrape.at().plus(PUNCTUAL), Instant.MIN, scrape.samples());
  }

  /// No such sample arrives just as an evaluation starts, so it is certain which ones see it.
  private void addLate(Instant arrival, Workload.Scrape scrape) {
    Instant at = arrival;
    while (meetsAnEvaluation(at)) {
      at = at.plusMillis(250);
    }
    add(at, at.minus(kind.settle), scrape.samples());
  }

  private boolean meetsAnEvaluation(Instant at) {
    Instant slot = at.minus(kind.settle);
    return groups.stream()
        .anyMatch(group ->
            group
                .slotAtOrAfter(slot.minusSeconds(2), group.interval().orElseThrow())
                .isBefore(slot.plusSeconds(1)));
  }

  private void add(Instant at, Instant seenFrom, List<Sample> samples) {
    requests.computeIfAbsent(at, _ -> new ArrayList<>()).addAll(samples);
    visible.computeIfAbsent(seenFrom, _ -> new ArrayList<>()).addAll(samples);
  }
}
