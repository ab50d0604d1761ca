package tocsin.jepsen.oracle;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import tocsin.jepsen.check.Verdict;
import tocsin.jepsen.oracle.Evidence.Alert;
import tocsin.jepsen.oracle.Evidence.Disturbance;
import tocsin.jepsen.oracle.Evidence.Incident;
import tocsin.jepsen.oracle.Evidence.Notification;
import tocsin.jepsen.oracle.Evidence.Series;

/// Plants differences in a run with a settle of 5 s, a tolerance of 300 s and a recovery of 60 s.
final class OracleCheckerTest {
  private static final String THRESHOLD = "QueueLong";
  private static final String ABSENCE = "BatchAbsent";
  private static final Series RECORDED = series(Map.of(0, 1.0, 15, 2.0));

  private final List<Incident> incidents = new ArrayList<>();
  private final List<Notification> notifications = new ArrayList<>();
  private final List<Disturbance> disturbances = new ArrayList<>();
  private final List<String> timers = new ArrayList<>(List.of("03:00", "03:00"));
  private final List<String> errors = new ArrayList<>();
  private Duration settle = Duration.ofSeconds(5);
  private long rewinds;
  private Series secondMember = RECORDED;

  private static Instant at(int second) {
    return Instant.ofEpochSecond(second);
  }

  private static Series series(Map<Integer, Double> values) {
    var samples = new TreeMap<Instant, Double>();
    values.forEach((second, value) -> samples.put(at(second), value));
    return new Series(new TreeMap<>(Map.of("job:rate", samples)));
  }

  private void incident(String name, int start, int end) {
    incidents.add(new Incident(new Alert(name, "a"), at(start), Optional.of(at(end))));
  }

  private void send(String name, boolean firing, int startsAt, int second) {
    notifications.add(new Notification(new Alert(name, "a"), at(second), firing, at(startsAt)));
  }

  private void notified(String name, int startsAt, int fired, int resolved) {
    send(name, true, startsAt, fired);
    send(name, false, startsAt, resolved);
  }

  private void fault(SampleFault fault, int from, int to) {
    disturbances.add(new Disturbance(fault, "b", at(from), at(to)));
  }

  private Verdict verdict() {
    notifications.sort(Comparator.comparing(Notification::at));
    return OracleChecker.check(
        new Evidence(
            Timing.of(Duration.ofSeconds(15), Duration.ofSeconds(1)),
            at(10_000),
            incidents,
            notifications,
            disturbances,
            new TreeMap<>(Map.of(at(0), settle)),
            Map.of(new Alert(OracleRules.PENDING, "a"), timers),
            rewinds,
            RECORDED,
            new TreeMap<>(Map.of("a", RECORDED, "b", secondMember)),
            errors));
  }

  private List<String> problems() {
    return verdict().findings().stream().map(each -> each.split(":", 2)[0]).toList();
  }

  @Test
  void enoughMatchingIncidentsAreValid() {
    for (int i = 0; i < OracleChecker.ENOUGH; i++) {
      assertThat(verdict().result()).isEqualTo(Verdict.Result.UNKNOWN);
      incident("Alert" + i, 100, 200);
      notified("Alert" + i, 100, 106, 206);
    }
    assertThat(verdict().result()).isEqualTo(Verdict.Result.VALID);
    assertThat(verdict().measures())
        .containsEntry("longest page delay ms", 6000L)
        .containsEntry("longest page delay beyond settle ms", 1000L);
    errors.add("the oracle got a sample too late");
    assertThat(verdict().result()).isEqualTo(Verdict.Result.UNKNOWN);
  }

  @Test
  void aPageMayTakeOnlySettleAndTheSlack() {
    incident(THRESHOLD, 100, 200);
    notified(THRESHOLD, 100, 107, 206);
    fault(SampleFault.UNFED_MEMBER, 90, 150);
    assertThat(problems()).containsExactly("late");
    fault(SampleFault.KILL, 90, 150);
    assertThat(problems()).isEmpty();
  }

  @Test
  void onlyAnIncidentInABacklogMayBeOvertaken() {
    incident(THRESHOLD, 100, 130);
    incident(THRESHOLD, 150, 200);
    notified(THRESHOLD, 150, 155, 205);
    assertThat(problems()).containsExactly("missed");
    fault(SampleFault.SENDER_LAG, 90, 150);
    assertThat(problems()).isEmpty();
  }

  @Test
  void anOldValueMayPageWhileItsBacklogArrives() {
    incident(THRESHOLD, 100, 130);
    notified(THRESHOLD, 150, 155, 157);
    notified(THRESHOLD, 100, 158, 159);
    assertThat(problems()).contains("false");
    fault(SampleFault.SENDER_LAG, 90, 150);
    assertThat(problems()).isEmpty();
  }

  @Test
  void aResolutionMayTakeOnlyTheTolerance() {
    incident("Held", 100, 200);
    notified("Held", 100, 105, 507);
    assertThat(problems()).isEmpty();
    incident(THRESHOLD, 100, 200);
    notified(THRESHOLD, 100, 105, 508);
    assertThat(problems()).containsExactly("not resolved");
  }

  @Test
  void theToleranceStartsAgainOnlyAfterAFaultThatKeptSamplesFromAMember() {
    incident(THRESHOLD, 100, 200);
    notified(THRESHOLD, 100, 105, 707);
    fault(SampleFault.KILL, 300, 400);
    fault(SampleFault.SENDER_LAG, 300, 400);
    assertThat(problems()).containsExactly("not resolved");
    fault(SampleFault.DOWNTIME, 300, 400);
    assertThat(problems()).isEmpty();
    incident("Later", 100, 200);
    notified("Later", 100, 105, 708);
    assertThat(problems()).containsExactly("not resolved");
  }

  @Test
  void aResolutionBelongsToNoIncidentThatHasNotBeenEvaluated() {
    incident(THRESHOLD, 50, 98);
    notified(THRESHOLD, 50, 55, 104);
    incident(THRESHOLD, 100, 130);
    assertThat(problems()).containsExactly("missed");
    fault(SampleFault.CUT_OFF, 90, 150);
    assertThat(problems()).containsExactly("missed");

    incident(THRESHOLD, 150, 200);
    notified(THRESHOLD, 150, 155, 205);
    assertThat(problems()).as("once it is overtaken").isEmpty();

    notifications.clear();
    notified(THRESHOLD, 50, 55, 105);
    notified(THRESHOLD, 150, 155, 205);
    assertThat(problems()).as("after its evaluation").containsExactly("resolved early");
  }

  @Test
  void noFaultExcusesAnEarlyResolution() {
    fault(SampleFault.CUT_OFF, 110, 500);
    incident(THRESHOLD, 100, 200);
    notified(THRESHOLD, 100, 105, 199);
    assertThat(problems()).containsExactly("resolved early");
  }

  @Test
  void anAlertStaysOneIncidentOnlyIfItReturnsWithinTheTolerance() {
    incident(THRESHOLD, 100, 200);
    incident(THRESHOLD, 500, 600);
    notified(THRESHOLD, 100, 105, 605);
    assertThat(problems()).isEmpty();
    incident("Other", 100, 200);
    incident("Other", 515, 600);
    notified("Other", 100, 105, 605);
    assertThat(problems()).containsExactly("missed", "not resolved");
  }

  @Test
  void aFailoverAtTheEndOfTheToleranceProlongsItOnce() {
    incident(THRESHOLD, 100, 200);
    incident(THRESHOLD, 515, 600);
    notified(THRESHOLD, 100, 105, 605);
    fault(SampleFault.KILL, 400, 412);
    fault(SampleFault.SENDER_LAG, 490, 495);
    assertThat(problems()).contains("missed");
    fault(SampleFault.KILL, 495, 507);
    assertThat(problems()).isEmpty();
    incident("Other", 100, 200);
    incident("Other", 519, 600);
    notified("Other", 100, 105, 605);
    assertThat(problems()).contains("missed");
  }

  @Test
  void aPageThatBeginsAMillisecondBeforeAnIncidentOfABacklogIsARepeat() {
    incident(THRESHOLD, 100, 200);
    notified(THRESHOLD, 100, 105, 320);
    notifications.add(
        new Notification(new Alert(THRESHOLD, "a"), at(310), true, at(100).minusMillis(1)));
    assertThat(problems()).containsExactly("false");
    fault(SampleFault.SENDER_LAG, 50, 300);
    assertThat(problems()).containsExactly("repeated");
    fault(SampleFault.CUT_OFF, 305, 400);
    assertThat(problems()).isEmpty();
  }

  @Test
  void anIncidentInABacklogMustBeNotifiedWithItsStart() {
    fault(SampleFault.SENDER_LAG, 50, 300);
    incident(THRESHOLD, 100, 200);
    assertThat(problems()).containsExactly("missed");
    notified(THRESHOLD, 115, 310, 311);
    assertThat(problems()).containsExactly("wrong start");
    notifications.clear();
    notified(THRESHOLD, 100, 361, 362);
    assertThat(problems()).containsExactly("late");
    notifications.clear();
    notified(THRESHOLD, 100, 310, 311);
    assertThat(problems()).isEmpty();
  }

  @Test
  void theIncidentsOfABacklogMustComeInOrder() {
    fault(SampleFault.SENDER_LAG, 50, 300);
    incident(THRESHOLD, 100, 130);
    incident(THRESHOLD, 200, 230);
    notified(THRESHOLD, 200, 310, 311);
    notified(THRESHOLD, 100, 312, 313);
    assertThat(problems()).containsExactly("out of order");
  }

  @Test
  void onlyACrashOrAPartitionExcusesARepeat() {
    fault(SampleFault.SENDER_LAG, 110, 300);
    fault(SampleFault.KILL, 120, 180);
    incident(THRESHOLD, 100, 200);
    send(THRESHOLD, true, 100, 105);
    notified(THRESHOLD, 100, 310, 311);
    assertThat(problems()).containsExactly("repeated");
    fault(SampleFault.KILL, 106, 110);
    assertThat(problems()).isEmpty();
    disturbances.removeLast();
    fault(SampleFault.PARTITION, 90, 110);
    assertThat(problems()).isEmpty();
  }

  @Test
  void anInhibitedIncidentMustNotBeNotified() {
    fault(SampleFault.SENDER_LAG, 50, 300);
    incident(OracleRules.INHIBITOR, 100, 250);
    notified(OracleRules.INHIBITOR, 100, 310, 311);
    incident(OracleRules.INHIBITED, 130, 200);
    assertThat(problems()).isEmpty();
    notified(OracleRules.INHIBITED, 130, 310, 311);
    assertThat(problems()).containsExactly("not inhibited");
  }

  @Test
  void absenceOnOneSideOfAPartitionEndsWithTheRealIncidentOnTheOther() {
    fault(SampleFault.CUT_OFF, 50, 300);
    send(ABSENCE, true, 120, 125);
    incident(ABSENCE, 250, 600);
    send(ABSENCE, true, 250, 255);
    assertThat(problems()).containsOnly("not resolved");
    send(ABSENCE, false, 250, 605);
    assertThat(problems()).isEmpty();
  }

  @Test
  void absenceMayFireOnlyWhileSamplesAreMissingAndMustBeResolved() {
    send(ABSENCE, true, 120, 125);
    fault(SampleFault.KILL, 50, 300);
    assertThat(problems()).containsExactly("false");
    fault(SampleFault.SENDER_LAG, 50, 300);
    assertThat(problems()).containsExactly("not resolved");
    send(ABSENCE, false, 120, 320);
    assertThat(problems()).isEmpty();
    notified(THRESHOLD, 120, 125, 320);
    assertThat(problems()).containsExactly("false");
  }

  @Test
  void aPageOnAnOldValueIsRepeatedOnlyAcrossAPartition() {
    fault(SampleFault.SENDER_LAG, 50, 300);
    incident(THRESHOLD, 100, 130);
    send(THRESHOLD, true, 140, 301);
    send(THRESHOLD, true, 140, 305);
    send(THRESHOLD, false, 140, 310);
    notified(THRESHOLD, 100, 315, 316);
    assertThat(problems()).containsExactly("repeated");

    fault(SampleFault.CUT_OFF, 302, 308);
    assertThat(problems()).isEmpty();
  }

  @Test
  void anAlertOnMissingSamplesMayContinueAsARealIncident() {
    fault(SampleFault.SENDER_LAG, 50, 300);
    incident(ABSENCE, 250, 900);
    notified(ABSENCE, 120, 125, 905);
    assertThat(problems()).isEmpty();
    notifications.clear();
    notified(ABSENCE, 120, 125, 320);
    assertThat(problems()).containsExactly("resolved early");
  }

  @Test
  void incidentsAfterTheOraclesLastEvaluationAreNotJudged() {
    incidents.add(new Incident(new Alert(THRESHOLD, "a"), at(9_990), Optional.empty()));
    notified(THRESHOLD, 9_990, 9_995, 10_020);
    notified(THRESHOLD, 10_050, 10_055, 10_080);
    assertThat(problems()).isEmpty();
  }

  @Test
  void everyMemberMustHaveTheOraclesValues() {
    secondMember = series(Map.of(0, 1.0 + 1e-12, 15, 2.0));
    assertThat(problems()).isEmpty();
    for (var wrong :
        List.of(Map.of(0, 1.0, 15, 2.001), Map.of(0, 1.0), Map.of(0, 1.0, 15, 2.0, 30, 2.0))) {
      secondMember = series(wrong);
      assertThat(verdict().findings())
          .singleElement()
          .asString()
          .startsWith("differs: job:rate on b, 1 times");
    }
  }

  @Test
  void findsAResetTimerAndTooLongASettle() {
    timers.add("03:10");
    settle = Duration.ofSeconds(16);
    assertThat(problems()).containsExactly("timer reset", "settle above its limit");
  }

  @Test
  void oneSitesLagExcusesNothingAtTheOther() {
    fault(SampleFault.SITE_LAG, 50, 300);
    incident(THRESHOLD, 100, 200);
    notified(THRESHOLD, 100, 310, 311);
    assertThat(problems()).isEmpty();

    var punctual = new Alert(THRESHOLD, Scraper.PUNCTUAL_SITE + "-1");
    incidents.add(new Incident(punctual, at(100), Optional.empty()));
    notifications.add(new Notification(punctual, at(310), true, at(100)));
    assertThat(problems()).containsExactly("late");
  }

  @Test
  void onlyAFaultExcusesARewindAndOnlyALagAPageOnAnOldSpike() {
    rewinds = 1;
    notified(OracleRules.OLD_SPIKE, 150, 155, 500);
    assertThat(problems()).containsExactly("false", "rewinds without a fault");

    fault(SampleFault.KILL, 60, 100);
    assertThat(problems()).containsExactly("false");

    fault(SampleFault.DOWNTIME, 60, 100);
    assertThat(problems()).isEmpty();

    notifications.removeLast();
    assertThat(problems()).containsExactly("not resolved");
  }

  @Test
  void onlyAMemberWithoutItsPeersMaySayThatItIsCutOff() {
    notified(OracleRules.CUT_OFF, 200, 200, 330);
    fault(SampleFault.SENDER_LAG, 100, 300);
    assertThat(problems()).containsExactly("false");

    fault(SampleFault.CUT_OFF, 100, 300);
    assertThat(problems()).isEmpty();
  }

  @Test
  void onlyALagOfAllSendersIsASilentSource() {
    notified(OracleRules.SILENT, 200, 200, 330);
    fault(SampleFault.CUT_OFF, 100, 300);
    assertThat(problems()).containsExactly("false");

    fault(SampleFault.SENDER_LAG, 100, 300);
    assertThat(problems()).isEmpty();
  }
}
