package tocsin.notify.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Fingerprint;
import tocsin.labels.Labels;
import tocsin.nflog.LogEntry;
import tocsin.replica.Replication;

/// What is sent when alerts, routes or the log change between a flush and its delivery. Times are
/// seconds, and the plan is made at 1,000.
final class PlannerTest {
  private static final Instant NOW = at(1000);
  private static final Eligibility MUTED = new Eligibility.Muted("a silence");

  private final List<Alert> flushed = new ArrayList<>();
  private final Set<Fingerprint> due = new HashSet<>();
  private final Map<Fingerprint, Alert> latest = new HashMap<>();
  private final Map<String, Eligibility> eligibility = new HashMap<>();
  private Optional<LogEntry> last = Optional.empty();
  private boolean sendResolved = true;
  private boolean closesIncidents;
  private MuteAction muteAction = MuteAction.SEND_RESOLVED_WHEN_MUTED;

  private static Instant at(long second) {
    return Instant.ofEpochSecond(second);
  }

  private static Alert alert(String name, long start, long end, long updated) {
    return new Alert(
        Labels.of("alertname", name), Labels.EMPTY, at(start), at(end), at(updated), "", false);
  }

  private static Alert firing(String name, long start) {
    return alert(name, start, 2000, start);
  }

  private static Alert resolved(String name, long start, long end) {
    return alert(name, start, end, end);
  }

  private static Set<Fingerprint> ids(String... names) {
    return Set.of(names).stream()
        .map(name -> Labels.of("alertname", name).fingerprint())
        .collect(Collectors.toSet());
  }

  private void flush(Alert alert) {
    flushed.add(alert);
    store(alert, new Eligibility.Flushed());
  }

  private void update(Alert alert) {
    latest.put(alert.fingerprint(), alert);
  }

  private void store(Alert alert, Eligibility reach) {
    update(alert);
    eligibility.put(alert.name(), reach);
  }

  private void logged(Instant at, Set<Fingerprint> firing, Set<Fingerprint> resolved) {
    last = Optional.of(new LogEntry(at, firing, resolved, Set.of(), Map.of(), Instant.MAX));
  }

  private void loggedAndResolvedWhileMuted(Instant at, Set<Fingerprint> ids) {
    last = Optional.of(new LogEntry(at, ids, Set.of(), ids, Map.of(), Instant.MAX));
  }

  private Plan plan() {
    return Planner.plan(
        new PlanInput(
            flushed,
            due,
            latest::get,
            alert -> eligibility.get(alert.name()),
            new Deduplication(
                last,
                last.map(LogEntry::awaited).orElse(Set.of()),
                sendResolved,
                Instant.EPOCH,
                Set.of(),
                _ -> Optional.empty()),
            closesIncidents,
            NOW),
        muteAction,
        _ -> Optional.empty());
  }

  private Selection assertSends(SendReason reason, String... alerts) {
    Plan plan = plan();
    assertThat(plan).isEqualTo(new Plan.Send(plan.selection(), reason));
    assertThat(plan.selection().alerts())
        .map(alert -> alert.name() + (alert.isResolved(NOW) ? " resolved" : " firing"))
        .containsExactly(alerts);
    return plan.selection();
  }

  private Selection assertSkips(SkipReason reason) {
    Plan plan = plan();
    assertThat(plan).isEqualTo(new Plan.Skip(plan.selection(), reason));
    return plan.selection();
  }

  @Test
  void aFlushedAlertThatTheStoreHasDroppedIsStillSent() {
    flush(firing("A", 100));
    latest.clear();
    assertSends(SendReason.FIRST, "A firing");
  }

  @Test
  void anExpirySinceTheFlushIsNotSentAsAResolution() {
    logged(at(200), ids("A"), ids());
    flush(firing("A", 100));
    update(alert("A", 100, 900, 600));
    assertSkips(new SkipReason.Unchanged(at(200)));
  }

  @Test
  void anExpiryThatAPeerHasResolvedDoesNotFireAgain() {
    logged(at(950), ids(), ids("A"));
    flush(firing("A", 100));
    update(alert("A", 100, 900, 600));
    assertSkips(new SkipReason.AlreadyResolved(at(950)));
  }

  @Test
  void aNotifiedAlertThatFiresAgainBeforeItsResolutionIsSentStaysOneIncident() {
    logged(at(200), ids("A"), ids());
    flush(resolved("A", 100, 800));
    update(firing("A", 900));
    assertSkips(new SkipReason.Unchanged(at(200)));
  }

  @Test
  void anAlertThatFiresAgainAfterItsResolutionWasSentHasItsNewStart() {
    flush(firing("A", 100));
    logged(at(800), ids("B"), ids("A"));
    update(firing("A", 900));

    assertThat(plan().selection().alerts()).map(Alert::startsAt).containsExactly(at(900));
  }

  @Test
  void anAlertThatExpiredAtTheFlushAndWasRefreshedIsSentAsFiring() {
    flush(alert("A", 100, 800, 500));
    update(firing("A", 100));
    assertSends(SendReason.FIRST, "A firing");
  }

  @Test
  void aNewOccurrenceOfAnAlertThatWasNeverNotifiedWaitsForItsOwnFlush() {
    flush(resolved("A", 100, 800));
    update(firing("A", 900));
    assertSkips(new SkipReason.NeverNotified());
  }

  @Test
  void anAlertThatResolvedBeforeItsNotificationIsSentAsFiringFirst() {
    due.addAll(ids("A"));
    flush(resolved("A", 100, 800));
    Selection selection = assertSends(SendReason.FIRST, "A firing");
    assertThat(selection.late()).containsExactly(resolved("A", 100, 800));
    assertThat(selection.isAllResolved()).isTrue();
  }

  @Test
  void theResolutionOfAnEarlierOccurrenceDoesNotCoverALateAlert() {
    logged(at(99), ids(), ids("A"));
    due.addAll(ids("A"));
    flush(resolved("A", 100, 100));
    assertSends(SendReason.FIRST, "A firing");
  }

  @Test
  void aLoggedResolutionCoversAnEndThatIsLaterByLessThanTheClockSkew() {
    due.addAll(ids("A"));
    flush(resolved("A", 100, 800));
    Instant limit = at(800).minus(Replication.CLOCKS_APART);
    logged(limit.plusMillis(1), ids(), ids("A"));
    assertSkips(new SkipReason.AlreadyResolved(limit.plusMillis(1)));
    logged(limit, ids(), ids("A"));
    assertSends(SendReason.FIRST, "A firing");
  }

  @Test
  void anAlertThatResolvedWhileMutedIsLateOnlyIfItFiredAgain() {
    due.addAll(ids("A"));
    store(resolved("A", 100, 800), new Eligibility.Routed());
    loggedAndResolvedWhileMuted(at(200), ids("A"));
    assertSkips(new SkipReason.NoAlerts());
    update(resolved("A", 700, 800));
    assertSends(SendReason.FIRST, "A firing");
  }

  @Test
  void lateAlertsBeyondTheLimitAreCountedAndListedAsResolved() {
    for (int i = 0; i < AlertSelector.MAX_LATE + 2; i++) {
      flush(resolved("A" + i, 100, 800));
    }
    due.addAll(latest.keySet());
    Selection selection = plan().selection();
    assertThat(selection.late()).hasSize(AlertSelector.MAX_LATE);
    assertThat(selection.firing()).hasSize(AlertSelector.MAX_LATE);
    assertThat(selection.resolved()).hasSize(2);
    assertThat(selection.overflow()).isEqualTo(2);
  }

  @Test
  void aDueAlertIsDroppedWhenNoRouteLeadsHereOrTheTargetDoesNotNeedIt() {
    due.addAll(ids("A", "B", "C"));
    store(firing("A", 100), new Eligibility.Unrouted());
    store(firing("B", 100), new Eligibility.Excluded());
    store(resolved("C", 100, 800), new Eligibility.Excluded());
    assertSkips(new SkipReason.NoAlerts());
    assertThat(new SkipReason.NoAlerts().text()).isEqualTo("no unmuted alert for this receiver");
  }

  @Test
  void aNotifiedAlertIsResolvedAfterItsRouteIsRemoved() {
    logged(at(200), ids("A"), ids());
    store(resolved("A", 100, 800), new Eligibility.Unrouted());
    assertSends(SendReason.ALL_RESOLVED, "A resolved");
  }

  @Test
  void aLeftOverResolutionListsTheAlertsThatStillFire() {
    logged(at(200), ids("A", "B"), ids());
    store(resolved("A", 100, 800), new Eligibility.Routed());
    store(firing("B", 100), new Eligibility.Unrouted());
    assertSends(SendReason.SOME_RESOLVED, "A resolved", "B firing");
    closesIncidents = true;
    assertSkips(new SkipReason.IncidentStillFiring(ids("B")));
  }

  @Test
  void aMutedResolutionIsSentIfItsAlertWasNotified() {
    logged(at(200), ids("A"), ids());
    flush(resolved("B", 100, 800));
    store(resolved("A", 100, 800), MUTED);
    store(resolved("B", 100, 800), MUTED);
    assertSends(SendReason.ALL_RESOLVED, "A resolved");
  }

  @Test
  void aMuteCountsAsAResolutionOnlyOnceItCoversTheGroup() {
    muteAction = MuteAction.TREAT_MUTE_AS_RESOLVED;
    logged(at(200), ids("A", "B"), ids());
    flush(firing("A", 100));
    flush(firing("B", 100));
    flush(firing("C", 100));
    store(firing("A", 100), MUTED);
    store(firing("C", 100), MUTED);
    assertSkips(new SkipReason.Unchanged(at(200)));
    store(firing("B", 100), MUTED);
    closesIncidents = true;
    assertSends(SendReason.ALL_RESOLVED, "A resolved", "B resolved");
  }

  @Test
  void anIgnoredResolutionIsSentOnlyToCloseAnIncident() {
    muteAction = MuteAction.IGNORE;
    logged(at(200), ids("A"), ids());
    store(resolved("A", 100, 800), MUTED);
    assertThat(assertSkips(new SkipReason.NoAlerts()).omitted().mutedResolved())
        .isEqualTo(ids("A"));
    closesIncidents = true;
    assertThat(assertSends(SendReason.ALL_RESOLVED, "A resolved").despite())
        .containsExactly("a silence");
  }

  @Test
  void aPartialResolutionIsNotSentWithoutSendResolved() {
    logged(at(200), ids("A", "B"), ids());
    flush(resolved("A", 100, 800));
    flush(firing("B", 100));
    assertSends(SendReason.SOME_RESOLVED, "A resolved", "B firing");
    sendResolved = false;
    assertSkips(new SkipReason.Unchanged(at(200)));
  }
}
