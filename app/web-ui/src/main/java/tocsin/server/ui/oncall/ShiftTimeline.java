package tocsin.server.ui.oncall;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import tocsin.oncall.Roster;
import tocsin.oncall.Shift;
import tocsin.server.ui.page.Ago;
import tocsin.server.ui.page.Phrases;

/// The shifts and gaps of a schedule's next weeks. The page lists them, and `on-call.js` draws that
/// list, because only the browser knows where its days begin.
///
/// @param truncated whether later periods are left out
record ShiftTimeline(Instant now, int weeks, List<Period> periods, boolean truncated) {
  private static final int MAX_PERIODS_PER_WEEK = 200;
  private static final Duration LONGEST_SHIFT = Duration.ofDays(93);

  /// A shift or a gap.
  ///
  /// @param person empty for a gap
  /// @param colour the person's number, which is the same in all schedules of a file
  /// @param kind `gap`, or why the person is on call
  /// @param ends also if that is after the span
  record Period(String person, int colour, String kind, Span span, Instant ends) {
    /// The query that fills in an override for this shift.
    String handOver() {
      return "remove="
          + URLEncoder.encode(person, StandardCharsets.UTF_8)
          + "&startsAt="
          + span.from().iso()
          + "&endsAt="
          + Phrases.time(ends);
    }
  }

  /// The part of a period that a page shows.
  ///
  /// @param begun whether it starts before that part
  /// @param continues whether it may end after that part
  record Span(Ago from, Ago to, boolean begun, boolean continues) {
    static Span of(Instant from, Instant to, Instant now, Instant horizon) {
      return new Span(Ago.of(from, now), Ago.of(to, now), from.equals(now), to.equals(horizon));
    }
  }

  static ShiftTimeline of(Roster roster, Instant now, int weeks) {
    Instant end = now.plus(Duration.ofDays(7L * weeks));
    List<String> people = roster.schedule().people().keySet().stream().sorted().toList();
    var periods = new ArrayList<Period>();
    Instant covered = now;
    for (Shift shift : roster.shifts(now, end)) {
      if (periods.size() >= weeks * MAX_PERIODS_PER_WEEK) {
        return new ShiftTimeline(now, weeks, periods, true);
      }
      // An override can name a person who is no longer configured, and so cannot be paged.
      int colour = Collections.binarySearch(people, shift.person());
      if (colour < 0) {
        continue;
      }
      if (shift.startsAt().isAfter(covered)) {
        periods.add(gap(Span.of(covered, shift.startsAt(), now, end)));
      }
      covered = Collections.max(List.of(covered, shift.endsAt()));
      periods.add(
          new Period(
              shift.person(),
              colour,
              shift.source().name().toLowerCase(Locale.ROOT),
              Span.of(shift.startsAt(), shift.endsAt(), now, end),
              shift.endsAt().isBefore(end)
                  ? shift.endsAt()
                  : endAfter(end, shift.person(), roster)));
    }
    if (covered.isBefore(end)) {
      periods.add(gap(Span.of(covered, end, now, end)));
    }
    return new ShiftTimeline(now, weeks, periods, false);
  }

  private static Instant endAfter(Instant horizon, String person, Roster roster) {
    return roster.first(horizon, LONGEST_SHIFT, people -> !people.contains(person)).orElse(horizon);
  }

  private static Period gap(Span span) {
    return new Period("", 0, "gap", span, Instant.EPOCH);
  }
}
