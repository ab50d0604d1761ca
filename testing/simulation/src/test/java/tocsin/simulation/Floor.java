package tocsin.simulation;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import tocsin.simulation.MemberScenario.Faults;
import tocsin.simulation.MemberScenario.Verdict;

/// Compares a run of [MemberScenario] with the same seed on plain members, which hold nothing,
/// rewind nothing and search for no hidden incidents. Every due page that they send must be sent,
/// at most [#MARGIN] or one `group_interval` later. No fault excuses that.
///
/// Plain members are a copy of the classes with those methods emptied, so the product has no
/// switch.
record Floor(Verdict verdict, PageTimes plain) {
  static final Duration MARGIN = Duration.ofSeconds(30);

  static final List<Faults> MODES = List.of(Faults.values());

  private static final String HIDDEN = "late.hidden.HiddenIncidents#";

  private static final LongFunction<PageTimes> PLAIN =
      new EmptiedMethodLoader(
              "rules.rewind.RewindQueue#mark",
              HIDDEN + "ends",
              HIDDEN + "resolved",
              HIDDEN + "expired",
              HIDDEN + "logged",
              HIDDEN + "search")
          .<LongFunction<PageTimes>>create(PlainRun.class);

  /// Runs a seed without a tolerance.
  public static final class PlainRun implements LongFunction<PageTimes> {
    @Override
    public PageTimes apply(long seed) {
      return run(seed, Duration.ZERO).pages();
    }
  }

  static Floor of(long seed) {
    return new Floor(run(seed, MemberScenario.TOLERANCE), PLAIN.apply(seed));
  }

  /// Consecutive seeds go through all modes.
  static Faults faultsOf(long seed) {
    return MODES.get(Math.floorMod(seed, MODES.size()));
  }

  /// Half of the runs with a fault have a settle time of 15 or 45 s.
  private static Verdict run(long seed, Duration tolerance) {
    Faults faults = faultsOf(seed);
    Optional<Duration> cap =
        faults.isFaultless() || seed % 2 == 0
            ? Optional.empty()
            : Optional.of(Duration.ofSeconds(seed % 4 == 1 ? 15 : 45));
    return MemberScenario.run(seed, faults, cap, tolerance);
  }

  List<String> breaches() {
    return breaches(verdict.pages(), plain);
  }

  /// The due pages that one run sends too long after another, or never.
  static List<String> breaches(PageTimes run, PageTimes floor) {
    var found = new ArrayList<String>();
    run.margins()
        .forEach((page, margin) -> {
          Instant expected = floor.notified().get(page);
          Instant opened = run.opened().get(page);
          if (expected != null && (opened == null || opened.isAfter(expected.plus(margin)))) {
            found.add(
                "%s: %s instead of %s"
                    .formatted(page, opened == null ? "never" : opened, expected));
          }
        });
    return found;
  }

  String summary() {
    PageTimes pages = verdict.pages();
    return "due=%d plain_sent=%d extra=%d plain_extra=%d below_floor=%s violations=%s"
        .formatted(
            pages.margins().size(),
            plain.notified().size(),
            pages.extra(),
            plain.extra(),
            breaches(),
            verdict.kinds());
  }
}
