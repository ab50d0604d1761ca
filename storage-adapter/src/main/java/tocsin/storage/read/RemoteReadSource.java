package tocsin.storage.read;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import tocsin.labels.Labels;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.memory.MemoryLimitException;
import tocsin.promql.source.CancellationCheck;
import tocsin.promql.source.SeriesSource;
import tocsin.promql.source.SourceException;
import tocsin.storage.read.ReadRequest.Query;
import tocsin.storage.remote.RemoteErrors;
import tocsin.storage.remote.Transport;

/// Fetches series by remote read. Connection failures, 5xx and 429 fail over to the next server;
/// other client errors are final. A failure is never an empty result.
public final class RemoteReadSource implements SeriesSource {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
  private static final Map<String, String> HEADERS =
      Map.of(
          "Content-Type",
          "application/x-protobuf",
          "Content-Encoding",
          "snappy",
          "Accept-Encoding",
          "snappy",
          "X-Prometheus-Remote-Read-Version",
          "0.1.0");

  /// Replaces an empty matcher list, which servers answer with nothing. It selects every series, so
  /// such requests are limited to recent samples.
  private static final Matcher ANY = Matcher.promql(MatchType.NOT_EQUAL, Labels.METRIC_NAME, "");

  private static final Duration RECENT = Duration.ofMinutes(5);

  private final Settings settings;
  private final Transport transport;
  private final InstantSource clock;

  /// Remote-read settings.
  ///
  /// @param servers endpoints to try in order, such as `http://prometheus:9090/api/v1/read`
  /// @param timeout for each request
  /// @param chunks whether to prefer streamed chunks, which cost the server less
  /// @param maxSamples the maximum in one response
  public record Settings(List<URI> servers, Duration timeout, boolean chunks, long maxSamples) {
    /// Validates the settings and copies the list.
    public Settings {
      servers = List.copyOf(servers);
      if (servers.isEmpty() || timeout.isNegative() || timeout.isZero()) {
        throw new IllegalArgumentException("remote read needs a server and a positive timeout");
      }
    }
  }

  /// Creates a source.
  public RemoteReadSource(Settings settings, Transport transport, InstantSource clock) {
    this.clock = clock;
    this.settings = settings;
    this.transport = transport;
  }

  @Override
  public Selector prepare(List<Matcher> matchers) {
    return prepare(matchers, List.of());
  }

  /// The series in a scope. A selection of all of them is limited to recent samples too.
  public SeriesSource confinedTo(Scope scope) {
    return matchers -> prepare(matchers, List.of(scope.matcher()));
  }

  private Selector prepare(List<Matcher> matchers, List<Matcher> scope) {
    boolean isAll = matchers.isEmpty();
    List<Matcher> own =
        Stream.concat(isAll ? Stream.of(ANY) : matchers.stream(), scope.stream())
            .distinct()
            .toList();
    return new Selector() {
      @Override
      public Selection select(
          long fromExclusive, long toInclusive, CancellationCheck cancellationCheck)
          throws SourceException {
        long from = fromExclusive == Long.MAX_VALUE ? fromExclusive : fromExclusive + 1;
        if (isAll) {
          long end = Math.min(toInclusive, clock.millis());
          from = Math.max(from, end - RECENT.toMillis());
        }
        return ask(new Query(from, toInclusive, own), cancellationCheck);
      }

      @Override
      public void close() {}
    };
  }

  private Selection ask(Query query, CancellationCheck cancellationCheck) throws SourceException {
    List<Integer> forms =
        settings.chunks()
            ? List.of(ReadRequest.CHUNKS, ReadRequest.SAMPLES)
            : List.of(ReadRequest.SAMPLES);
    byte[] body = Transport.packed(new ReadRequest(List.of(query), forms).toBytes());
    var failures = new StringBuilder();
    for (URI server : settings.servers()) {
      try {
        Transport.Answer answer = post(server, body, cancellationCheck);
        if (answer.status() / 100 == 2) {
          return new Selection(
              ReadAnswer.read(
                  answer.contentType(), answer.body(), settings.maxSamples(), cancellationCheck),
              List.of());
        }
        String reason = RemoteErrors.describe(answer.status(), answer.body());
        if (answer.status() / 100 == 4 && answer.status() != 429) {
          throw new SourceException("remote read: " + Transport.shown(server) + ": " + reason);
        }
        failure(failures, server, reason);
      } catch (IOException e) {
        if (e.getCause() instanceof MemoryLimitException) {
          throw new SourceException("remote read: " + e.getMessage(), e);
        }
        failure(failures, server, RemoteErrors.describe(e));
      }
    }
    throw new SourceException("remote read failed on all servers: " + failures);
  }

  /// Posts from a separate thread, which is interrupted if the query is cancelled.
  private Transport.Answer post(URI server, byte[] body, CancellationCheck cancellationCheck)
      throws IOException {
    var asked = new FutureTask<>(() -> transport.post(server, HEADERS, body, settings.timeout()));
    Thread.ofVirtual().name("remote-read").start(asked);
    try {
      while (true) {
        cancellationCheck.ask();
        try {
          return asked.get(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException _) {
          // Check for cancellation, then keep waiting.
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    } catch (ExecutionException e) {
      if (e.getCause() instanceof IOException failure) {
        throw failure;
      }
      throw new IllegalStateException(e.getCause());
    } finally {
      asked.cancel(true);
    }
  }

  private static void failure(StringBuilder failures, URI server, String reason) {
    failures.append(failures.isEmpty() ? "" : "; ").append(Transport.shown(server));
    failures.append(": ").append(reason);
  }
}
