package tocsin.pipeline;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tocsin.alert.Alert;
import tocsin.history.Event;
import tocsin.history.EventData;
import tocsin.history.Recorder;
import tocsin.history.detail.Detail;
import tocsin.loop.EventLoop;
import tocsin.silence.Silence;

/// Records the pipeline's input in enough detail to replay it.
final class InputRecorder {
  private static final int MAX_COMMENT = 100;

  private final EventLoop loop;
  private final Recorder recorder;
  private boolean fromRule;
  private String origin = "";

  InputRecorder(EventLoop loop, Recorder recorder) {
    this.loop = loop;
    this.recorder = recorder;
  }

  /// Marks the alerts that arrive during `put` as raised by rules.
  <T> T fromRules(Supplier<T> put) {
    fromRule = true;
    try {
      return put.get();
    } finally {
      fromRule = false;
    }
  }

  /// Like [#fromRules], and adds a clause about their origin to their events.
  <T> T fromBacklog(String clause, Supplier<T> put) {
    origin = clause;
    try {
      return fromRules(put);
    } finally {
      origin = "";
    }
  }

  void arrived(@Nullable Alert known, Alert posted) {
    Instant now = loop.now();
    boolean wasFiring = known != null && !known.isResolved(now);
    Optional<Instant> expiredAt =
        known != null && known.isExpired(now) ? Optional.of(known.endsAt()) : Optional.empty();
    var times = new EventData.Lifetime(posted.startsAt(), expiredAt, fromRule);
    if (posted.isResolved(now)) {
      if (known == null
          || wasFiring
          || expiredAt.isPresent()
          || posted.startsAt().isAfter(known.endsAt())) {
        var detail = new Detail.Note(origin.isEmpty() ? "by its sender" : origin);
        recorder.add(Event.of(now, Event.Kind.RESOLVED, posted.labels(), detail).with(times));
      }
    } else if (!wasFiring) {
      recorder.add(
          Event.of(now, Event.Kind.RECEIVED, posted.labels(), detailOf(posted)).with(times));
    } else if (known != null && !known.annotations().equals(posted.annotations())) {
      recorder.add(
          Event.of(
              now, Event.Kind.UPDATED, posted.labels(), new Detail.Note("annotations changed")));
    }
  }

  /// The history has no annotations, so it keeps the title of an alert that only this tells apart.
  private Detail detailOf(Alert started) {
    String title = started.title();
    return origin.isEmpty() && !title.equals(started.name())
        ? new Detail.Quote(excerpt(title))
        : new Detail.Note(origin);
  }

  void silence(Silence silence) {
    var copy =
        new EventData.SilenceCopy(
            silence.id(),
            silence.matchers(),
            silence.startsAt(),
            silence.endsAt(),
            silence.updatedAt());
    recorder.add(
        Event.of(
                loop.now(),
                Event.Kind.SILENCE,
                List.of(),
                "",
                "",
                new Detail.Quote(describe(silence)))
            .with(copy));
  }

  /// The author and the start of the comment.
  static String describe(Silence silence) {
    String comment = excerpt(silence.comment());
    String author = silence.createdBy().isBlank() ? silence.id() : silence.createdBy();
    return comment.isEmpty() ? author : author + " (" + comment + ")";
  }

  private static String excerpt(String text) {
    String line = text.strip().lines().findFirst().orElse("");
    return line.codePointCount(0, line.length()) > MAX_COMMENT
        ? line.substring(0, line.offsetByCodePoints(0, MAX_COMMENT)) + "..."
        : line;
  }
}
