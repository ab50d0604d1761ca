package tocsin.server.tracing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import com.google.common.collect.Lists;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Fingerprint;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;

/// Remembers the *origin* of each alert: the span that stored it when it began to fire, or when it
/// resolved. Any member may send the notification, so a new origin goes to all peers.
///
/// Origins are kept only in memory, and sent once. A lost one breaks a trace, and must never delay
/// a notification. Thread-safe.
public final class Origins {
  private static final Logger LOG = LoggerFactory.getLogger(Origins.class);
  private static final int VERSION = 1;
  private static final int MAX_ORIGINS = 100_000;
  private static final int MAX_PER_MESSAGE = 1_000;
  private static final int SMALLEST_ENTRY = 12;

  /// After this time, an alert's next refresh becomes its origin. Without refreshes, the origin is
  /// forgotten.
  private static final Duration LIFETIME = Duration.ofHours(1);

  /// A timeout renews the connection, which the history shares, so only a stuck peer may cause one.
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final Cache<Fingerprint, Origin> origins =
      CacheBuilder.newBuilder().maximumSize(MAX_ORIGINS).expireAfterWrite(LIFETIME).build();

  /// Limits the origins that are on their way to peers.
  private final Semaphore inFlight = new Semaphore(MAX_ORIGINS);

  private volatile Optional<PeerChannel> peers = Optional.empty();

  /// The span that stored a version of an alert.
  ///
  /// @param at when the span stored it
  /// @param endsAt the alert's end, as of the latest refresh that this member has received
  record Origin(Fingerprint alert, String name, SpanContext span, Instant at, Instant endsAt) {
    private boolean isResolved() {
      return !endsAt.isAfter(at);
    }

    /// Whether a post only repeats the version that this origin stored.
    private boolean isRepeatedBy(Alert post) {
      Instant now = post.updatedAt();
      return isResolved() == post.isResolved(now)
          && (isResolved() || endsAt.isAfter(now))
          && at.plus(LIFETIME).isAfter(now);
    }
  }

  /// Sends new origins to these peers from now on.
  public void shareWith(PeerChannel channel) {
    peers = Optional.of(channel);
  }

  /// Takes a peer's message. The later of two origins wins.
  public void receive(byte[] message) {
    var in = new FieldReader(message, VERSION);
    var span =
        SpanContext.createFromRemoteParent(
            in.text(),
            in.text(),
            in.flag() ? TraceFlags.getSampled() : TraceFlags.getDefault(),
            TraceState.getDefault());
    for (int left = in.count(SMALLEST_ENTRY); left > 0; left--) {
      var origin =
          new Origin(new Fingerprint(in.fixed()), in.text(), span, in.instant(), in.instant());
      origins
          .asMap()
          .merge(
              origin.alert(),
              origin,
              (known, sent) -> sent.at().isBefore(known.at()) ? known : sent);
    }
    in.end();
  }

  /// Forgets all origins, as when tracing stops.
  public void clear() {
    origins.invalidateAll();
  }

  /// Makes a span the origin of those of its alerts that are new or have changed their state.
  void stored(List<Alert> alerts, SpanContext span) {
    var changed = new ArrayList<Origin>();
    for (Alert alert : alerts) {
      Fingerprint id = alert.fingerprint();
      Origin known = origins.getIfPresent(id);
      if (known == null || !known.isRepeatedBy(alert)) {
        var origin = new Origin(id, alert.name(), span, alert.updatedAt(), alert.endsAt());
        origins.put(id, origin);
        changed.add(origin);
      } else if (!known.isResolved()) {
        origins.put(id, new Origin(id, known.name(), known.span(), known.at(), alert.endsAt()));
      }
    }
    Optional<PeerChannel> channel = peers;
    if (channel.isPresent()) {
      for (List<Origin> part : Lists.partition(changed, MAX_PER_MESSAGE)) {
        send(channel.get(), encode(span, part), part.size());
      }
    }
  }

  /// The origins of those alerts that have one.
  Collection<Origin> of(List<Fingerprint> alerts) {
    return origins.getAllPresent(alerts).values();
  }

  private void send(PeerChannel channel, byte[] message, int count) {
    for (String peer : channel.peers()) {
      if (inFlight.tryAcquire(count)) {
        var _ =
            channel.request(peer, message, TIMEOUT).whenComplete((_, _) -> inFlight.release(count));
      } else {
        LOG.atDebug()
            .addKeyValue("peer", peer)
            .log("Too much trace context is waiting for peers; some was dropped");
      }
    }
  }

  private static byte[] encode(SpanContext span, List<Origin> part) {
    var out =
        new FieldWriter(VERSION)
            .text(span.getTraceId())
            .text(span.getSpanId())
            .flag(span.isSampled())
            .number(part.size());
    for (Origin origin : part) {
      out.fixed(origin.alert().bits())
          .text(origin.name())
          .instant(origin.at())
          .instant(origin.endsAt());
    }
    return out.bytes();
  }
}
