package tocsin.server.member.sources;

import com.google.common.collect.ImmutableSet;
import com.google.common.graph.GraphBuilder;
import com.google.common.graph.MutableGraph;
import com.google.common.graph.Traverser;
import com.google.common.primitives.Longs;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import tocsin.config.settings.Sources;
import tocsin.labels.Labels;
import tocsin.labels.Matcher;
import tocsin.promql.ConstantLabelFinder;
import tocsin.promql.SourceSeries;
import tocsin.promql.WithoutOwnSeries;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.rules.SampleSink;
import tocsin.storage.ha.SharedRequests;

/// Records what this member has learnt of senders, and their samples will not show later: the
/// labels that all targets have had, and the targets that share requests. They are series of its
/// own, so they reach its peers and replays, and outlast restarts. Not thread-safe.
final class SenderFacts {
  private static final Duration RENEWAL = Duration.ofMinutes(30);

  /// A new server has scraped all its targets after this many of its shortest intervals.
  private static final int SCRAPES = 4;

  private static final long MAX_SETTLING = Duration.ofMinutes(2).toMillis();
  private static final String TARGET = "target";

  private final SampleSink sink;
  private final Labels member;
  private final SharedRequests requests;
  private final ConstantLabelFinder constants;
  private final Set<Labels> written = new HashSet<>();
  private Instant renewedAt = Instant.EPOCH;

  SenderFacts(
      SampleSink sink, String self, SharedRequests requests, ConstantLabelFinder constants) {
    this.sink = sink;
    this.member = Labels.of("job", WithoutOwnSeries.JOB, "instance", self);
    this.requests = requests;
    this.constants = constants;
  }

  /// Writes what is new, and now and then what still holds. Blocks.
  void record(List<ScrapedTarget> targets, Instant now) throws SourceException {
    boolean renews = Duration.between(renewedAt, now).abs().compareTo(RENEWAL) >= 0;
    if (renews) {
      written.clear();
      renewedAt = now;
    }
    long at = now.toEpochMilli();
    var facts = new ArrayList<Labels>();
    for (Labels label : externalLabels(targets, at)) {
      facts.add(
          fact(ConstantLabelFinder.REMEMBERED)
              .with("label", label.name(0))
              .with("value", label.value(0)));
    }
    facts.removeAll(written);
    var samples = new ArrayList<SampleSink.Sample>();
    facts.forEach(fact -> samples.add(new SampleSink.Sample(fact, at, 1)));
    requests
        .takeLinks(renews)
        .forEach((target, other) ->
            samples.add(
                new SampleSink.Sample(
                    fact(Sources.SHARED_REQUESTS).with(TARGET, target.toString()),
                    at,
                    (double) other)));
    if (!samples.isEmpty()) {
      List<SampleSink.Refused> refused = sink.append(samples);
      written.addAll(facts);
      refused.forEach(each -> written.remove(each.sample().labels()));
    }
  }

  private Labels fact(String metric) {
    return member.with(Labels.METRIC_NAME, metric);
  }

  /// Those that all targets have had for some scrapes, or had earlier while one still has them.
  private Set<Labels> externalLabels(List<ScrapedTarget> targets, long at) throws SourceException {
    long shortest =
        targets.stream()
            .mapToLong(ScrapedTarget::interval)
            .filter(each -> each > 0)
            .min()
            .orElse(0);
    if (shortest == 0) {
      return Set.of();
    }
    var labels = new HashSet<>(constants.remembered(at));
    Labels current = constants.at(at).external();
    Labels added = current.filter(name -> !labels.contains(current.retain(List.of(name))));
    if (!added.isEmpty()) {
      Labels earlier = constants.at(at - Math.min(SCRAPES * shortest, MAX_SETTLING)).external();
      added.sharedWith(earlier).forEachLabel((name, value) -> labels.add(Labels.of(name, value)));
    }
    labels.removeIf(
        label -> targets.stream().noneMatch(each -> SourceSeries.hasLabels(each.labels(), label)));
    return labels;
  }

  /// The IDs of the targets that any member has seen in a request with one of these, directly or
  /// through others, in a range of time. Blocks.
  static Set<Long> companions(SeriesSource store, List<ScrapedTarget> targets, long from, long to)
      throws SourceException {
    MutableGraph<Long> links = GraphBuilder.undirected().allowsSelfLoops(true).build();
    var samples = new SampleBuffer();
    try (var facts =
        store.prepare(List.of(Matcher.equal(Labels.METRIC_NAME, Sources.SHARED_REQUESTS)))) {
      for (SeriesSource.Series fact : facts.select(from, to).series()) {
        Long target = Longs.tryParse(fact.labels().get(TARGET));
        samples.clear();
        fact.read(from, to, samples);
        for (int i = 0; target != null && i < samples.size(); i++) {
          links.putEdge(target, (long) samples.value(i));
        }
      }
    }
    List<Long> ids = targets.stream().map(ScrapedTarget::id).toList();
    ids.forEach(links::addNode);
    return ImmutableSet.copyOf(Traverser.forGraph(links).breadthFirst(ids));
  }
}
