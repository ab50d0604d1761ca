package tocsin.storage.read;

import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.ScopedSource;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SeriesSource.Series;
import tocsin.promql.source.SourceException;
import tocsin.promql.value.SampleBuffer;
import tocsin.storage.chunk.Chunk;
import tocsin.storage.chunk.ChunkedSeries;
import tocsin.storage.chunk.Recode;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.codec.ProtoOut;
import tocsin.storage.codec.SeriesProto;
import tocsin.storage.ingest.HistogramOut;
import tocsin.storage.read.ReadRequest.Query;

/// Serves remote read, as samples or as undecoded chunks. Matchers on external labels match every
/// series, and responses include those labels.
public final class RemoteReadServer {
  /// A response is copied as its buffers grow, and when it is nested and compressed.
  private static final long COPIES = 5;

  private final SeriesSource source;
  private final CancellationCheck memory;
  private final Supplier<Labels> external;
  private final Limits limits;
  private final Semaphore gate;

  /// Remote-read limits.
  ///
  /// @param samples the maximum in one response
  /// @param concurrent the number of requests served at once; others wait
  /// @param frameBytes the size at which a chunk frame is ended
  public record Limits(long samples, int concurrent, int frameBytes) {
    /// Prometheus's defaults.
    public static final Limits DEFAULT = new Limits(50_000_000, 10, 1 << 20);
  }

  /// A response.
  public sealed interface Answer {
    /// A `prometheus.ReadResponse`, to be compressed.
    record Samples(byte[] message) implements Answer {
      @Override
      public boolean isChunked() {
        return false;
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        out.write(message);
      }
    }

    /// Frames of `prometheus.ChunkedReadResponse`, generated while streaming.
    record Chunks(RemoteReadServer server, ReadRequest request) implements Answer {
      @Override
      public boolean isChunked() {
        return true;
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        server.frames(request, out);
      }
    }

    /// Whether these are frames of chunks.
    boolean isChunked();

    /// Writes the body.
    void writeTo(OutputStream out) throws IOException;
  }

  /// Serves a source, and reserves the memory of selections and buffered responses from `memory`.
  public RemoteReadServer(
      SeriesSource source, Supplier<Labels> external, Limits limits, CancellationCheck memory) {
    this.memory = memory;
    this.source = source;
    this.external = external;
    this.limits = limits;
    this.gate = new Semaphore(limits.concurrent(), true);
  }

  private RemoteReadServer(RemoteReadServer all, Scope scope) {
    this.memory = all.memory;
    this.source = ScopedSource.of(all.source, scope);
    this.external = all.external;
    this.limits = all.limits;
    this.gate = all.gate;
  }

  /// A view that serves only the series in a scope, within the same limits.
  public RemoteReadServer confinedTo(Scope scope) {
    return new RemoteReadServer(this, scope);
  }

  /// Serves a decompressed request.
  ///
  /// @throws CorruptDataException if it is malformed
  /// @throws ReadRefusedException if it is unsupported or exceeds a limit
  /// @throws SourceException if the store fails
  public Answer read(byte[] message)
      throws CorruptDataException, ReadRefusedException, SourceException, InterruptedException {
    ReadRequest request = ReadRequest.read(message);
    return switch (form(request.accepted())) {
      case ReadRequest.CHUNKS -> new Answer.Chunks(this, request);
      default -> {
        gate.acquire();
        try {
          yield new Answer.Samples(samples(request));
        } finally {
          gate.release();
        }
      }
    };
  }

  private static int form(List<Integer> accepted) throws ReadRefusedException {
    if (accepted.isEmpty()) {
      return ReadRequest.SAMPLES;
    }
    for (int each : accepted) {
      if (each == ReadRequest.SAMPLES || each == ReadRequest.CHUNKS) {
        return each;
      }
    }
    throw new ReadRefusedException(
        "server does not support any of the requested response types: "
            + accepted
            + "; supported: map[SAMPLES:{} STREAMED_XOR_CHUNKS:{}]");
  }

  /// Consumes a selected series.
  private interface SeriesConsumer {
    void take(Series series) throws SourceException, ReadRefusedException, IOException;
  }

  private void each(Query query, SeriesConsumer consumer)
      throws SourceException, ReadRefusedException, IOException {
    List<Matcher> matchers = query.matchers().stream().map(this::own).toList();
    long after = query.from() == Long.MIN_VALUE ? query.from() : query.from() - 1;
    try (var selector = source.prepare(matchers)) {
      for (Series series : selector.select(after, query.to(), memory).series()) {
        consumer.take(series);
      }
    }
  }

  /// Stored series lack the external labels, so a matcher on one becomes a matcher on its absence.
  private Matcher own(Matcher matcher) {
    boolean isExternal =
        matcher.type() == MatchType.EQUAL
            && external.get().find(matcher.name()).filter(matcher.value()::equals).isPresent();
    return isExternal ? Matcher.equal(matcher.name(), "") : matcher;
  }

  private ProtoOut series(Labels labels) {
    Labels all = external.get();
    if (all.isEmpty()) {
      all = labels;
    } else {
      var builder = all.toBuilder();
      labels.forEachLabel(builder::set);
      all = builder.build();
    }
    return SeriesProto.series(all);
  }

  private byte[] samples(ReadRequest request) throws SourceException, ReadRefusedException {
    var answer = new ProtoOut(4096);
    long[] count = {0};
    try {
      for (Query query : request.queries()) {
        var result = new ProtoOut(4096);
        each(query, series -> addSamples(query, series, count, result));
        answer.message(1, result);
      }
    } catch (IOException e) {
      throw new SourceException(String.valueOf(e.getMessage()), e);
    }
    return answer.toBytes();
  }

  private void addSamples(Query query, Series series, long[] count, ProtoOut result)
      throws SourceException, ReadRefusedException {
    var samples = new SampleBuffer();
    series.read(query.from() - 1, query.to(), samples);
    if (samples.size() == 0) {
      return;
    }
    count[0] += samples.size();
    if (count[0] > limits.samples()) {
      throw new ReadRefusedException("exceeded sample limit (" + limits.samples() + ")");
    }
    ProtoOut out = series(series.labels());
    for (int i = 0; i < samples.size(); i++) {
      var histogram = samples.histogram(i);
      if (histogram == null) {
        SeriesProto.addSample(out, samples.timestamp(i), samples.value(i));
      } else {
        out.message(4, HistogramOut.of(histogram, samples.timestamp(i)));
      }
    }
    memory.reserve(COPIES * out.size());
    result.message(1, out);
  }

  private void frames(ReadRequest request, OutputStream into) throws IOException {
    gate.acquireUninterruptibly();
    try {
      for (int i = 0; i < request.queries().size(); i++) {
        Query query = request.queries().get(i);
        int index = i;
        each(query, series -> addFrames(query, index, series, into));
      }
    } catch (SourceException | ReadRefusedException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    } finally {
      gate.release();
    }
  }

  private void addFrames(Query query, int index, Series series, OutputStream into)
      throws IOException {
    var waiting = new ArrayList<Chunk>();
    long bytes = 0;
    for (Chunk chunk : chunks(series, query.from() - 1, query.to())) {
      waiting.add(chunk);
      bytes += chunk.size();
      if (bytes > limits.frameBytes()) {
        frame(index, series.labels(), waiting, into);
        waiting.clear();
        bytes = 0;
      }
    }
    if (!waiting.isEmpty()) {
      frame(index, series.labels(), waiting, into);
    }
  }

  /// A series that joins several stored ones has no chunks of its own.
  private static List<Chunk> chunks(Series series, long fromExclusive, long toInclusive)
      throws IOException {
    if (series instanceof ChunkedSeries chunked) {
      return chunked.chunks(fromExclusive, toInclusive);
    }
    var samples = new SampleBuffer();
    try {
      series.read(fromExclusive, toInclusive, samples);
    } catch (SourceException e) {
      throw new IOException(String.valueOf(e.getMessage()), e);
    }
    return Recode.chunks(samples);
  }

  private void frame(int index, Labels labels, List<Chunk> chunks, OutputStream into)
      throws IOException {
    ProtoOut series = series(labels);
    for (Chunk chunk : chunks) {
      var one = new ProtoOut(64).varint(1, chunk.minTime()).varint(2, chunk.maxTime());
      one.varint(3, chunk.encoding().id()).bytes(4, chunk.data());
      series.message(2, one);
    }
    byte[] message = new ProtoOut(1024).message(1, series).varint(2, index).toBytes();
    var head = new ByteOut(16).uvarint(message.length);
    head.u32(ByteOut.crc(message, 0, message.length));
    into.write(head.array(), 0, head.size());
    into.write(message);
  }
}
