package tocsin.server.adapters;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.server.api.prometheus.OtlpWrite;
import tocsin.server.api.prometheus.RemoteWrite;
import tocsin.server.api.prometheus.TsdbAdmin;
import tocsin.server.http.RequestScope;
import tocsin.server.member.samples.SampleIngestion;
import tocsin.storage.ingest.RemoteWriteReceiver;
import tocsin.storage.ingest.WriteOutcome;
import tocsin.storage.local.LocalStore;

/// The routes that change the embedded store.
public record SampleWrites(SampleIngestion ingestion, LocalStore store) implements TsdbAdmin {
  public RemoteWrite remoteWrite() {
    RemoteWriteReceiver receiver = ingestion.remoteWrite();
    return (protocol, message) -> {
      RemoteWriteReceiver own = receiver;
      Optional<Scope> sender = RequestScope.current();
      if (sender.isPresent()) {
        // It copies the request.
        RequestMemory.charge(message.length);
        own = receiver.confinedTo(sender.get());
      }
      return outcome(
          switch (protocol) {
            case V1 -> own.writeV1(message);
            case V2 -> own.writeV2(message);
          });
    };
  }

  private static RemoteWrite.Outcome outcome(WriteOutcome outcome) {
    return switch (outcome) {
      case WriteOutcome.Written(long samples, long histograms, long exemplars) ->
          new RemoteWrite.Outcome.Written(samples, histograms, exemplars);
      case WriteOutcome.Refused(var reasons, long samples, long histograms, long exemplars) ->
          new RemoteWrite.Outcome.Refused(reasons, samples, histograms, exemplars);
      case WriteOutcome.Failed(String reason) -> new RemoteWrite.Outcome.Failed(reason);
    };
  }

  /// Empty if OTLP is turned off.
  public Optional<OtlpWrite> otlp() {
    return ingestion.otlp().map(OtlpIngestion::new);
  }

  @Override
  public void delete(List<Matcher> matchers, long from, long to) throws IOException {
    ingestion.delete(matchers, from, to);
  }

  @Override
  public void cleanTombstones() throws IOException {
    store.cleanTombstones(Instant.now());
  }

  @Override
  public String snapshot(boolean withHead) throws IOException {
    return store.snapshot(withHead, Instant.now());
  }
}
