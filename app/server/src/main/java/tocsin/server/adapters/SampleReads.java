package tocsin.server.adapters;

import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.promql.ScopedSource;
import tocsin.promql.source.SourceException;
import tocsin.server.api.prometheus.ExemplarSource;
import tocsin.server.api.prometheus.Federation;
import tocsin.server.api.prometheus.ListedSeries;
import tocsin.server.api.prometheus.MetadataSource;
import tocsin.server.api.prometheus.RemoteRead;
import tocsin.server.http.RequestScope;
import tocsin.storage.block.BlockMeta;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.Exemplars;
import tocsin.storage.ingest.Metadata;
import tocsin.storage.local.LocalStore;
import tocsin.storage.match.ValueTest;
import tocsin.storage.read.Exposition;
import tocsin.storage.read.FederatedSample;
import tocsin.storage.read.ReadRefusedException;
import tocsin.storage.read.RemoteReadServer;

/// The routes that read the embedded store without PromQL.
public record SampleReads(LocalStore store, Metadata metadata, InstantSource clock) {
  /// The remote read endpoint.
  ///
  /// @param external the labels to add to every series
  public RemoteRead remoteRead(Supplier<Labels> external) {
    var server =
        new RemoteReadServer(store, external, RemoteReadServer.Limits.DEFAULT, ListedSeries.MEMORY);
    return message -> {
      try {
        return switch (RequestScope.current()
            .map(server::confinedTo)
            .orElse(server)
            .read(message)) {
          case RemoteReadServer.Answer.Samples(byte[] samples) ->
              new RemoteRead.Outcome.Samples(samples);
          case RemoteReadServer.Answer.Chunks chunks ->
              new RemoteRead.Outcome.Chunks(chunks::writeTo);
        };
      } catch (CorruptDataException | ReadRefusedException e) {
        return new RemoteRead.Outcome.Refused(String.valueOf(e.getMessage()));
      } catch (SourceException e) {
        return new RemoteRead.Outcome.Failed(String.valueOf(e.getMessage()));
      }
    };
  }

  /// The federation endpoint.
  ///
  /// @param external the labels to add to every series
  /// @param lookback how old a series' newest sample may be
  public Federation federation(Supplier<Labels> external, Duration lookback) {
    return (selectors, accepted) -> {
      long now = clock.millis();
      List<FederatedSample> samples =
          FederatedSample.select(
              ScopedSource.of(store, RequestScope.current()),
              selectors,
              now - lookback.toMillis(),
              now,
              ListedSeries.MEMORY);
      Exposition format = Exposition.negotiate(accepted);
      return new Federation.Page(
          format.contentType(), out -> format.write(samples, external.get(), out));
    };
  }

  public List<Map<String, Object>> blocks() {
    return store.blocks().stream().map(SampleReads::fields).toList();
  }

  private static Map<String, Object> fields(BlockMeta block) {
    BlockMeta.Stats stats = block.stats();
    return Map.of(
        "ulid", block.ulid(),
        "minTime", block.minTime(),
        "maxTime", block.maxTime(),
        "stats",
            Map.of(
                "numSamples",
                stats.samples(),
                "numSeries",
                stats.series(),
                "numChunks",
                stats.chunks(),
                "numTombstones",
                stats.tombstones()),
        "compaction", Map.of("level", block.level(), "sources", block.sources()),
        "version", 1);
  }

  /// The metric metadata from senders.
  public MetadataSource descriptions() {
    return () -> {
      var all = new LinkedHashMap<String, List<MetadataSource.Description>>();
      RequestScope.current()
          .map(metadata::all)
          .orElseGet(metadata::all)
          .forEach((metric, descriptions) ->
              all.put(
                  metric,
                  descriptions.stream()
                      .map(each ->
                          new MetadataSource.Description(each.type(), each.unit(), each.help()))
                      .toList()));
      return all;
    };
  }

  /// The exemplars that are kept.
  public ExemplarSource exemplars() {
    return (selections, from, to) ->
        store.exemplars().find(selections.stream().map(ValueTest::of).toList(), from, to).stream()
            .filter(
                of -> RequestScope.current().map(scope -> scope.contains(of.series())).orElse(true))
            .map(SampleReads::shown)
            .toList();
  }

  private static ExemplarSource.OfSeries shown(Exemplars.OfSeries of) {
    return new ExemplarSource.OfSeries(
        of.series(),
        of.exemplars().stream()
            .map(each ->
                new ExemplarSource.Exemplar(each.labels(), each.value(), each.timestampMillis()))
            .toList());
  }
}
