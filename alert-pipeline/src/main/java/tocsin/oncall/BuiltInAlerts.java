package tocsin.oncall;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.loop.EventLoop;

/// Raises and resolves the alerts about heartbeats, schedules and problems. Every member raises the
/// same alert, and the pipeline notifies it once. Confined to the pipeline's loop.
public final class BuiltInAlerts {
  private static final Logger LOG = LoggerFactory.getLogger(BuiltInAlerts.class);

  /// A notice is renewed after a quarter of this, so it outlasts a restart.
  private static final Duration LIFETIME = Duration.ofMinutes(30);

  /// How long an announcement outlasts its first flush, which covers a failover.
  private static final Duration MARGIN = Duration.ofMinutes(5);

  private final EventLoop loop;
  private final Function<Labels, Duration> flushDelay;
  private final Function<Fingerprint, @Nullable Alert> stored;
  private final Function<List<Alert>, CompletionStage<Integer>> put;
  private final String externalUrl;

  /// Creates notices for a pipeline.
  ///
  /// @param flushDelay the longest time until a new alert is flushed
  /// @param put stores alerts, and completes with the number that a limit rejected
  public BuiltInAlerts(
      EventLoop loop,
      Function<Labels, Duration> flushDelay,
      Function<Fingerprint, @Nullable Alert> stored,
      Function<List<Alert>, CompletionStage<Integer>> put,
      String externalUrl) {
    this.loop = loop;
    this.flushDelay = flushDelay;
    this.stored = stored;
    this.put = put;
    this.externalUrl = externalUrl;
  }

  /// The notice with these labels, if any member has raised it.
  public Optional<Alert> firing(Labels labels) {
    return Optional.ofNullable(stored.apply(labels.fingerprint()))
        .filter(alert -> !alert.isResolved(loop.now()));
  }

  /// Raises a notice, or keeps it firing. Call it for as long as its cause lasts.
  void raise(Labels labels, Labels annotations) {
    raise(labels, annotations, LIFETIME);
  }

  /// The same for a notice that ends sooner once no member renews it.
  public void raise(Labels labels, Labels annotations, Duration lifetime) {
    Instant now = loop.now();
    Optional<Alert> firing = firing(labels);
    if (firing
        .filter(alert ->
            alert.annotations().equals(annotations)
                && alert.endsAt().isAfter(now.plus(lifetime.multipliedBy(3).dividedBy(4))))
        .isEmpty()) {
      store(labels, annotations, firing.map(Alert::startsAt).orElse(now), now.plus(lifetime));
    }
  }

  /// Raises a notice about an event. It ends by itself.
  public void announce(Labels labels, Labels annotations) {
    store(labels, annotations, loop.now(), loop.now().plus(flushDelay.apply(labels)).plus(MARGIN));
  }

  /// Resolves a notice, if it fires.
  public void resolve(Labels labels) {
    firing(labels)
        .ifPresent(alert -> store(labels, alert.annotations(), alert.startsAt(), loop.now()));
  }

  private void store(Labels labels, Labels annotations, Instant start, Instant end) {
    var alert =
        new Alert(
            labels,
            annotations,
            start.isAfter(end) ? end : start,
            end,
            loop.now(),
            externalUrl,
            false);
    var _ =
        put.apply(List.of(alert))
            .whenComplete((rejected, error) -> {
              if (error != null || rejected > 0) {
                LOG.atWarn()
                    .addKeyValue("alert", labels)
                    .addKeyValue("err", error == null ? "an alert limit was reached" : error)
                    .log("Storing a built-in alert failed");
              }
            });
  }

  static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }
}
