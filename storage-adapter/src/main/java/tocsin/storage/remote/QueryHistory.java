package tocsin.storage.remote;

import java.util.List;
import java.util.stream.Collectors;
import tocsin.labels.Matcher;
import tocsin.memory.Footprint;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SourceException;
import tocsin.rules.EvaluationException;
import tocsin.rules.Expressions;
import tocsin.rules.SampleSink.Sample;
import tocsin.rules.memory.MemorySeries;
import tocsin.rules.replay.QuerySource;

/// The past of a query storage, for replays.
final class QueryHistory implements QuerySource {
  /// A sample in arrays that grow by doubling, and a series without its labels.
  private static final long SAMPLE_BYTES = 32;

  private static final long SERIES_BYTES = 400;

  private final RemoteExpressions server;
  private final boolean tenant;

  QueryHistory(RemoteExpressions server, boolean tenant) {
    this.server = server;
    this.tenant = tenant;
  }

  @Override
  public boolean isTenant() {
    return tenant;
  }

  @Override
  public Expressions expressions() {
    return server;
  }

  @Override
  public List<Sample> range(String query, long from, long to, long step)
      throws EvaluationException {
    List<Sample> samples = server.range(server.compile(query).canonical(), from, to, step);
    for (Sample sample : samples) {
      long at = sample.timestampMillis();
      if (at < from || at > to || (at - from) % step != 0) {
        throw new EvaluationException("the server moved the steps of a range query");
      }
    }
    return samples;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    String selector =
        matchers.stream().map(Matcher::toString).collect(Collectors.joining(",", "{", "}"));
    return new Selector() {
      @Override
      public Selection select(
          long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
          throws SourceException {
        return fetch(selector, fromExclusive, toInclusive, cancellationCheck);
      }

      @Override
      public void close() {}
    };
  }

  private Selection fetch(String selector, long from, long to, CancellationCheck cancellationCheck)
      throws SourceException {
    List<Sample> samples;
    try {
      // Whole seconds, which every server accepts.
      long seconds = Math.max(1, Math.ceilDiv(to - from, 1000));
      samples = server.matrix(selector + "[" + seconds + "s]", to);
    } catch (EvaluationException e) {
      throw new SourceException(String.valueOf(e.getMessage()), e);
    }
    cancellationCheck.ask();
    cancellationCheck.reserve(SAMPLE_BYTES * samples.size());
    var fetched = new MemorySeries();
    // Of several samples with one timestamp, the first is kept.
    var _ = fetched.append(samples);
    try (Selector all = fetched.prepare(List.of())) {
      Selection selection = all.select(from, to);
      selection
          .series()
          .forEach(each -> cancellationCheck.reserve(SERIES_BYTES + Footprint.of(each.labels())));
      return selection;
    }
  }
}
