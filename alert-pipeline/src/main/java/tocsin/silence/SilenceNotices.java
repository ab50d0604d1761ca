package tocsin.silence;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.labels.MatcherText;
import tocsin.loop.EventLoop;
import tocsin.loop.Slices;

/// Raises alerts about new and expiring silences. Like any alert they are routed, replicated and
/// sent once, however many members raise them. Confined to the pipeline's loop.
public final class SilenceNotices {
  private static final Logger LOG = LoggerFactory.getLogger(SilenceNotices.class);
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(15);
  private static final Duration EXPIRING_LIFETIME = CHECK_INTERVAL.multipliedBy(4);

  /// How long a creation notice outlasts its first flush, which covers a failover.
  private static final Duration CREATED_MARGIN = Duration.ofMinutes(5);

  private static final int MAX_TEXT = 2_000;

  private final EventLoop loop;
  private final Silences silences;
  private final Pipeline pipeline;
  private final String externalUrl;
  private NoticeSettings settings = NoticeSettings.NONE;
  private CompletableFuture<Void> counting = CompletableFuture.completedFuture(null);

  /// What notices need from the alert pipeline.
  public interface Pipeline {
    /// The firing alerts, including muted ones.
    List<Alert> firing();

    /// The longest time until a new alert with these labels is flushed.
    Duration flushDelay(Labels alert);

    /// Stores alerts, and completes with the number that a limit rejected.
    CompletionStage<Integer> put(List<Alert> alerts);
  }

  /// Creates an instance with all notices off.
  public SilenceNotices(EventLoop loop, Silences silences, Pipeline pipeline, String externalUrl) {
    this.loop = loop;
    this.silences = silences;
    this.pipeline = pipeline;
    this.externalUrl = externalUrl;
  }

  /// Replaces the settings.
  public void use(NoticeSettings newSettings) {
    settings = newSettings;
  }

  /// Starts to check for expiring silences.
  public void start() {
    loop.after(CHECK_INTERVAL, this::start);
    if (settings.expiringWithin().isPositive() && counting.isDone()) {
      reportExpiring(loop.now());
    }
  }

  /// Reports a new silence. Completes once the notice is durable.
  public CompletionStage<Void> created(Silence silence) {
    return created(
        silence, "created a silence until " + text(silence.endsAt()), "/silences/" + silence.id());
  }

  /// Reports a new or changed recurring silence, given its first occurrence.
  public CompletionStage<Void> scheduled(String name, Silence first) {
    return created(first, "saved the recurring silence " + name, "/recurring-silences");
  }

  private CompletionStage<Void> created(Silence silence, String action, String path) {
    if (!settings.created()) {
      return CompletableFuture.completedFuture(null);
    }
    Labels labels = NoticeLabels.of(NoticeLabels.CREATED, silence, settings);
    Instant end = loop.now().plus(pipeline.flushDelay(labels)).plus(CREATED_MARGIN);
    return raise(
        List.of(
            alert(labels, annotations(silence, silence.createdBy() + " " + action), end, path)));
  }

  private void reportExpiring(Instant now) {
    List<Silence> expiring = silences.all().stream().filter(each -> isExpiring(each, now)).toList();
    if (expiring.isEmpty()) {
      return;
    }
    var counts = new HashMap<String, Integer>();
    counting =
        Slices.inParts(loop, pipeline.firing(), some -> countUnmutedByExpiry(some, counts))
            .thenRun(() -> raiseExpiring(expiring, counts));
  }

  private void raiseExpiring(List<Silence> expiring, Map<String, Integer> counts) {
    var notices = new ArrayList<Alert>();
    for (Silence silence : expiring) {
      int count = counts.getOrDefault(silence.id(), 0);
      if (count > 0) {
        notices.add(expiringNotice(silence, count));
      }
    }
    raise(notices);
  }

  /// A short silence is reported in its second half, and not as soon as it is created.
  private boolean isExpiring(Silence silence, Instant now) {
    Duration left = Duration.between(now, silence.endsAt());
    return silence.state(now) == Silence.State.ACTIVE
        && left.compareTo(settings.expiringWithin()) <= 0
        && left.compareTo(Duration.between(silence.startsAt(), now)) <= 0;
  }

  /// Counts, by silence ID, the alerts that no other silence will mute at its end.
  private void countUnmutedByExpiry(List<Alert> firing, Map<String, Integer> counts) {
    for (Alert alert : firing) {
      if (NoticeLabels.isNotice(alert.labels())) {
        continue;
      }
      List<Silence> matching = silences.unexpired(alert.labels(), loop.now());
      for (Silence silence : matching) {
        if (matching.stream()
            .noneMatch(other -> other.state(silence.endsAt()) == Silence.State.ACTIVE)) {
          counts.merge(silence.id(), 1, Integer::sum);
        }
      }
    }
  }

  private Alert expiringNotice(Silence silence, int count) {
    String summary =
        "A silence will expire at %s, and %s still firing"
            .formatted(text(silence.endsAt()), count == 1 ? "1 alert is" : count + " alerts are");
    return alert(
        NoticeLabels.of(NoticeLabels.EXPIRING, silence, settings),
        annotations(silence, summary).with("firing_alerts", String.valueOf(count)),
        loop.now().plus(EXPIRING_LIFETIME),
        "/silences/" + silence.id());
  }

  private Alert alert(Labels labels, Labels annotations, Instant end, String path) {
    return new Alert(labels, annotations, loop.now(), end, loop.now(), externalUrl + path, false);
  }

  private static Labels annotations(Silence silence, String summary) {
    return Labels.of(
        Map.of(
            "summary",
            truncate(summary),
            "matchers",
            truncate(MatcherText.of(silence.matchers())),
            "comment",
            truncate(silence.comment()),
            "starts_at",
            text(silence.startsAt()),
            "ends_at",
            text(silence.endsAt())));
  }

  private static String text(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  private static String truncate(String text) {
    return text.codePointCount(0, text.length()) <= MAX_TEXT
        ? text
        : text.substring(0, text.offsetByCodePoints(0, MAX_TEXT)) + "…";
  }

  /// Never fails, because the silence is already stored.
  private CompletionStage<Void> raise(List<Alert> notices) {
    return pipeline
        .put(notices)
        .handle((rejected, error) -> {
          if (error != null || rejected > 0) {
            LOG.atWarn()
                .addKeyValue("err", error == null ? "an alert limit was reached" : error)
                .log("Storing a silence notice failed");
          }
          return null;
        });
  }
}
