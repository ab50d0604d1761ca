package tocsin.problem;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.labels.Labels;
import tocsin.replica.LoneReplication;
import tocsin.testkit.SimLoop;

class AbsencesTest {
  private static final ProblemKind WATCHDOG = ProblemKind.WATCHDOG_EXPIRED;
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private final SimLoop loop = new SimLoop(NOW);
  private final Absences absences =
      new Absences(new LoneReplication(), loop, "a", () -> Optional.of("team"));

  private static Absence gone(ProblemKind kind, int minutesAgo, String... subject) {
    return Absence.of(
        kind,
        Labels.of(subject),
        NOW.minus(Duration.ofMinutes(minutesAgo)),
        Labels.of("a", "ü"),
        "gone");
  }

  @Test
  void aRetirementCoversTheSameSenderAndNoOther() {
    var _ = absences.retire(gone(ProblemKind.SOURCE_SILENT, 10, "team", "shop"), "ann");
    loop.advance(Duration.ofSeconds(1));

    assertThat(absences.isRetired(gone(WATCHDOG, 11, "team", "shop", "site", "eu"))).isTrue();
    assertThat(absences.isRetired(gone(WATCHDOG, 11, "team", "bank")))
        .as("another team's")
        .isFalse();
    assertThat(absences.isRetired(gone(WATCHDOG, 11))).as("the server's").isFalse();
    assertThat(absences.isRetired(gone(WATCHDOG, 90, "team", "shop")))
        .as("an earlier death")
        .isFalse();
    assertThat(absences.isRetired(gone(WATCHDOG, -1, "team", "shop")))
        .as("a later death")
        .isFalse();
  }

  @Test
  void anAbsenceOutlastsTheRetentionOfItsMapAndOnlyItsObserverReportsIt() {
    absences.add(gone(WATCHDOG, 1));
    absences.add(gone(ProblemKind.RULES_REMOVED, 1).seenBy("b"));
    loop.advance(Duration.ofDays(30));

    assertThat(absences.open(WATCHDOG)).containsExactly(gone(WATCHDOG, 1));
    assertThat(absences.open(ProblemKind.RULES_REMOVED)).isEmpty();
  }

  @Test
  void entriesSurviveTheirEncoding() {
    Absence absence = gone(WATCHDOG, 1, "site", "eu").seenBy("b");
    var entry = new AbsenceSchema.Entry(absence, true, NOW);
    var retirement = new RetirementSchema.Entry(absence, NOW);

    assertThat(AbsenceSchema.MAP.values().decode(AbsenceSchema.MAP.values().encode(entry)))
        .isEqualTo(entry);
    assertThat(
            RetirementSchema.MAP.values().decode(RetirementSchema.MAP.values().encode(retirement)))
        .isEqualTo(retirement);
  }
}
