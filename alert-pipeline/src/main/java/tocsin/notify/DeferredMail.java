package tocsin.notify;

import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.nflog.LogKey;
import tocsin.outbox.DeliveryPolicy;
import tocsin.replica.Codec;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.WriteResult;

/// Stores which recipients still lack a mail that others have got. Confined to the pipeline's loop.
///
/// Such a mail counts as delivered, so its group goes on and no peer repeats it. The rest is an
/// entry of the outbox, which the group's [DeliveryRunner] plans whenever it has nothing newer to
/// send.
final class DeferredMail {
  private static final Logger LOG = LoggerFactory.getLogger(DeferredMail.class);

  /// The policy for retries. Its deadline is never reached, because a mail that some recipients
  /// have must not become a dead letter: a retry of that would go to all of them.
  static final DeliveryPolicy POLICY =
      new DeliveryPolicy(
          Optional.empty(),
          DeliveryPolicy.DEFAULT.atOnce(),
          Duration.ofDays(365),
          DeliveryPolicy.Digest.NEVER,
          Optional.empty(),
          List.of());

  /// The stored format has the addresses in this entry of the receiver data, one to a line.
  private static final String RECIPIENTS = "tocsin.deferred";

  private static final Duration MIN_PAUSE = Duration.ofSeconds(5);
  private static final Duration EARLY_PAUSE = Duration.ofMinutes(1);
  private static final Duration LATE_PAUSE = Duration.ofMinutes(5);

  /// Covers common greylisting delays. A longer deferral, as for a full mailbox, can last hours.
  private static final Duration GREYLISTING = Duration.ofMinutes(15);

  /// Beyond these sizes, of one waiting mail and of all, recipients are not retried.
  private static final int MAX_ENTRY_BYTES = 2 << 20;

  private static final int MAX_BYTES = 8 << 20;

  private final Peers peers;
  private final Counter outcomes =
      Counter.builder()
          .name("tocsin_notifications_deferred_total")
          .help("Notifications that some recipients deferred, by the outcome for these.")
          .labelNames("outcome")
          .build();
  private final Map<LogKey, Waiting> waiting = new LinkedHashMap<>();
  private final ReplicatedMap<LogKey, Notification> map;
  private final Codec<Notification> codec;
  private long bytes;

  /// A mail as it was first sent, and those who lack it.
  record Waiting(Notification mail, List<String> recipients, int bytes) {
    /// The least time until the next attempt. It doubles.
    Duration pause(Instant now) {
      long age = Duration.between(mail.now(), now).toSeconds();
      Duration longest = age < GREYLISTING.toSeconds() ? EARLY_PAUSE : LATE_PAUSE;
      return Duration.ofSeconds(Math.clamp(age, MIN_PAUSE.toSeconds(), longest.toSeconds()));
    }
  }

  DeferredMail(
      Peers peers,
      ReplicatedMap<LogKey, Notification> map,
      Codec<Notification> codec,
      PrometheusRegistry registry) {
    this.peers = peers;
    this.map = map;
    this.codec = codec;
    registry.register(outcomes);
    List.of("delivered", "replaced", "failed").forEach(outcomes::initLabelValues);
    map.forEach((key, value) -> changed(key, Optional.of(value)));
    map.watch((key, _, after) -> changed(key, after));
  }

  private void changed(LogKey key, Optional<Notification> stored) {
    Waiting before = waiting.remove(key);
    bytes -= before == null ? 0 : before.bytes();
    Optional<String> recipients = stored.map(each -> each.receiverData().get(RECIPIENTS));
    if (recipients.isPresent()) {
      Notification mail = addressed(stored.orElseThrow(), List.of());
      var after = new Waiting(mail, recipients.get().lines().toList(), sizeOf(mail));
      waiting.put(key, after);
      bytes += after.bytes();
    }
  }

  List<LogKey> keys() {
    return List.copyOf(waiting.keySet());
  }

  boolean isWaiting(LogKey key) {
    return waiting.containsKey(key);
  }

  /// The waiting mail, if this member retries it. Its sender does, and another takes over if the
  /// sender is gone.
  Optional<Waiting> own(LogKey key) {
    Waiting found = waiting.get(key);
    if (found == null) {
      return Optional.empty();
    }
    String writer = map.versioned(key).orElseThrow().stamp().member();
    boolean isOwn =
        peers.live().contains(writer) ? writer.equals(peers.self()) : peers.rank(key.group()) == 0;
    return isOwn ? Optional.of(found) : Optional.empty();
  }

  /// Keeps a delivered mail for the recipients that were deferred, and returns whether any will be
  /// retried.
  boolean add(LogKey key, Notification mail, List<String> deferred) {
    if (deferred.isEmpty()) {
      return false;
    }
    int size = sizeOf(mail);
    if (size > MAX_ENTRY_BYTES || bytes + size > MAX_BYTES) {
      giveUp(key, new Waiting(mail, deferred, size), "there is no room to keep it for a retry");
      return false;
    }
    map.put(key, addressed(mail, deferred));
    return true;
  }

  /// Records a retry that some recipients have accepted.
  CompletionStage<WriteResult> retried(LogKey key, Waiting sent, List<String> stillDeferred) {
    return stillDeferred.isEmpty()
        ? end(key, sent, "delivered")
        : map.write(key, addressed(sent.mail(), stillDeferred));
  }

  /// Forgets the waiting mail, because a newer one goes to all recipients.
  void replace(LogKey key) {
    Optional.ofNullable(waiting.get(key)).ifPresent(older -> end(key, older, "replaced"));
  }

  void giveUp(LogKey key, Waiting mail, String cause) {
    LOG.atWarn()
        .addKeyValue("key", key)
        .addKeyValue("recipients", mail.recipients())
        .addKeyValue("err", cause)
        .log("Deferred recipients will not get this notification");
    end(key, mail, "failed");
  }

  private CompletionStage<WriteResult> end(LogKey key, Waiting ended, String outcome) {
    outcomes.labelValues(outcome).inc();
    return map.write(key, addressed(ended.mail().with(List.of()), List.of()));
  }

  private int sizeOf(Notification mail) {
    return codec.encode(mail).length;
  }

  private static Notification addressed(Notification sent, List<String> recipients) {
    var data = new HashMap<>(sent.receiverData());
    data.compute(RECIPIENTS, (_, _) -> recipients.isEmpty() ? null : String.join("\n", recipients));
    return new Notification(
        sent.groupKey(),
        sent.receiver(),
        sent.groupLabels(),
        sent.routeLabels(),
        sent.alerts(),
        sent.reason(),
        sent.now(),
        data,
        sent.idempotencyKey());
  }
}
