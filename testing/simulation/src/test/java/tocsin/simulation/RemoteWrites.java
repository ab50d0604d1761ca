package tocsin.simulation;

import java.util.ArrayList;
import java.util.List;
import tocsin.rules.SampleSink.Sample;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;

/// Sends samples as a Prometheus does, so that a member sees which of them share a request.
final class RemoteWrites {
  private RemoteWrites() {}

  static void send(SimMember member, List<Sample> samples) {
    var request = new ProtoOut(256);
    for (Sample sample : samples) {
      var pairs = new ArrayList<String>();
      sample.labels().forEachLabel((name, text) -> pairs.addAll(List.of(name, text)));
      ProtoOut series = SeriesProto.series(pairs.toArray(String[]::new));
      SeriesProto.addSample(series, sample.timestampMillis(), sample.value());
      request.message(1, series);
    }
    var _ = member.call(() -> member.member().ingestion().remoteWrite().writeV1(request.toBytes()));
  }
}
