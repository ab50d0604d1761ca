package tocsin.server.explain.path;

import static tocsin.pipeline.DeliveryStatus.time;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.history.detail.Detail;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.reason.Description;
import tocsin.server.explain.path.PathLine.Weight;
import tocsin.silence.RecurringEntry;
import tocsin.silence.Silence;

/// Says which silences mute an alert, and which nearly did.
record SilenceTrace(RunningConfig config, TracedAlert alert) {
  private static final int MAX_APPLIED = 3;

  /// A silence that is this far from the alert's time was probably meant for it, perhaps in another
  /// time zone.
  private static final Duration NEAR = Duration.ofHours(14);

  /// Includes the neighbouring windows of a weekly silence.
  private static final Duration FAR = Duration.ofDays(7);

  Stream<PathLine> applied() {
    List<String> ids = alert.silencedBy();
    return config.silences().stream()
        .filter(each -> ids.contains(each.id()))
        .limit(MAX_APPLIED)
        .map(this::applied);
  }

  private PathLine applied(Silence silence) {
    String matchers = ShortForms.matchers(silence.matchers());
    boolean wasLate = silence.startsAt().isAfter(alert.decidedAt());
    return Stage.MUTING
        .decided(
            "%s matches with %s, from %s%s until %s"
                .formatted(
                    name(silence),
                    matchers,
                    time(silence.startsAt()),
                    wasLate ? " (too late for the last notification)" : "",
                    time(silence.endsAt())))
        .weighing(
            Weight.ORDINARY,
            wasLate
                ? "the silence began after that notification"
                : "the silence matches " + matchers);
  }

  /// @param ended the mutings to leave out
  Stream<NearMiss> nearMisses(List<Description> ended) {
    Instant decided = alert.decidedAt();
    Instant until = alert.until();
    return config.silences().stream()
        .filter(each ->
            config.shows(each)
                && ended.stream()
                    .noneMatch(muting ->
                        muting instanceof Detail.Silenced(var ids) && ids.contains(each.id()))
                && each.endsAt().plus(FAR).isAfter(decided)
                && each.startsAt().minus(FAR).isBefore(until))
        .sorted(Comparator.comparing(Silence::updatedAt).reversed())
        .flatMap(each -> nearMiss(each, decided, until).stream());
  }

  private Optional<NearMiss> nearMiss(Silence silence, Instant decided, Instant until) {
    List<Matcher> failing = Unmet.failing(silence.matchers(), alert.labels());
    if (failing.size() > NearMiss.MAX_UNMET) {
      return Optional.empty();
    }
    var unmet = new ArrayList<Unmet>();
    failing.forEach(each ->
        unmet.add(
            isContradicted(each, silence)
                ? new Unmet(
                    "it has several matchers for "
                        + each.name()
                        + " and all must hold: "
                        + Unmet.of(each, alert).text(),
                    true)
                : Unmet.of(each, alert)));
    if (!silence.endsAt().isAfter(decided)) {
      unmet.add(new Unmet("it " + end(silence), silence.endsAt().plus(NEAR).isAfter(decided)));
    } else if (silence.startsAt().isAfter(until)) {
      unmet.add(
          new Unmet(
              "its start is only at " + time(silence.startsAt()),
              silence.startsAt().minus(NEAR).isBefore(until)));
    } else if (failing.isEmpty() && silence.startsAt().isAfter(decided)) {
      unmet.add(
          new Unmet(
              "it started at %s, after the notification at %s"
                  .formatted(time(silence.startsAt()), time(decided)),
              false));
    }
    int held = config.distinctive(silence.matchers()) - config.distinctive(failing);
    boolean isAimed = Unmet.singleOut(silence.matchers(), alert.labels());
    // Sharing a wide label, such as the environment, does not make another alert's silence
    // near.
    boolean isForOthers = !isAimed && failing.stream().anyMatch(Unmet::namesOneAlert);
    return Optional.of(
        new NearMiss(name(silence), unmet, isForOthers ? 0 : held, isAimed && !failing.isEmpty()));
  }

  private boolean isContradicted(Matcher failed, Silence silence) {
    return failed.type() == MatchType.EQUAL
        && silence
            .matchers()
            .contains(Matcher.equal(failed.name(), alert.labels().get(failed.name())));
  }

  static String end(Silence silence) {
    String user = silence.annotations().get(Silence.EXPIRED_BY);
    return (silence.expired()
            ? "was expired early" + (user == null ? "" : " by " + user)
            : "expired")
        + " at "
        + time(silence.endsAt());
  }

  static String name(Silence silence) {
    String recurring = silence.annotations().get(RecurringEntry.NAME_ANNOTATION);
    return recurring != null
        ? "The window of the recurring silence " + ShortForms.cut(recurring)
        : "The silence "
            + silence.id()
            + (silence.createdBy().isBlank() ? "" : " by " + ShortForms.cut(silence.createdBy()));
  }
}
