package tocsin.rules.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.labels.Labels;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.rules.AlertState;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleStateSchema;
import tocsin.testkit.PeerNetwork;
import tocsin.testkit.SimLoop;

final class RivalChangesTest {
  private static final Labels LABELS = Labels.of("alertname", "Disk");
  private static final RuleAlertKey ALERT = new RuleAlertKey("rule", LABELS.fingerprint());

  private final SimLoop loop = new SimLoop();
  private final Instant start = loop.now();
  private final PeerNetwork network = new PeerNetwork(loop, Duration.ofMillis(5));
  private final Member owner = new Member("a");
  private final Member peer = new Member("b");

  final class Member {
    final ReplicatedMap<RuleAlertKey, RuleAlert> states;
    final ReplicatedMap<RuleAlertKey, AlertTimeline> timelines;
    final ReplicatedMap<LedgerSchema.Key, LedgerEntry> ledger;
    final RivalChanges rivals;

    Member(String name) {
      Replication replication = network.start(name);
      states = replication.open(RuleStateSchema.MAP, loop);
      timelines = replication.open(AlertTimelineSchema.MAP, loop);
      ledger = replication.open(LedgerSchema.MAP, loop);
      rivals = new RivalChanges(name, loop::now, states, timelines, ledger);
      rivals.follow(_ -> name.equals("a"));
    }

    void evaluate() {
      evaluate(start);
    }

    void evaluate(Instant activeAt) {
      Optional<AlertState> firing =
          Optional.of(new AlertState.Firing(activeAt, activeAt, Optional.empty()));
      MapWrites.put(
          states,
          ALERT,
          new RuleAlert(
              LABELS, LABELS, Labels.EMPTY, 1, firing, Optional.of(loop.now()), loop.now()));
    }

    void endAnEpisode() {
      var episode = new AlertTimeline.Episode(start, Optional.of(start), start.plusSeconds(1));
      new AlertTimelines(timelines, loop::now)
          .put("rule", ALERT.alert(), AlertTimeline.EMPTY.with(episode));
    }

    void send() {
      MapWrites.put(
          ledger,
          new LedgerSchema.Key(ALERT, start),
          LedgerEntry.of(start, new LedgerEntry.Open(), start));
    }
  }

  static Stream<Consumer<Member>> changes() {
    return Stream.of(Member::evaluate, Member::endAnEpisode, Member::send);
  }

  @ParameterizedTest
  @MethodSource("changes")
  void aPeersChangeCountsForHalfAMinute(Consumer<Member> change) {
    change.accept(peer);

    loop.advance(Duration.ofSeconds(29));
    assertThat(owner.rivals.contains(ALERT)).isTrue();
    loop.advance(Duration.ofSeconds(2));
    assertThat(owner.rivals.contains(ALERT)).isFalse();
  }

  @ParameterizedTest
  @MethodSource("changes")
  void theOwnersChangeCountsNowhere(Consumer<Member> change) {
    change.accept(owner);
    loop.advance(Duration.ofSeconds(1));

    assertThat(owner.rivals.contains(ALERT)).isFalse();
    assertThat(peer.rivals.contains(ALERT)).isFalse();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStartIsLostUnlessThePeerKnowsItsEpisode(boolean known) {
    owner.evaluate();
    loop.advance(Duration.ofSeconds(10));
    peer.evaluate(start.plusSeconds(5));
    if (known) {
      peer.endAnEpisode();
    }
    loop.advance(Duration.ofSeconds(1));

    var lost = new ArrayList<Instant>();
    owner.rivals.drainLostStarts((_, from) -> lost.add(from));
    owner.rivals.drainLostStarts((_, from) -> lost.add(from));

    assertThat(lost).isEqualTo(known ? List.of() : List.of(start));
  }

  /// Two members that both keep evaluating would otherwise hold each other's resolutions.
  @Test
  void norDoesAPeersEvaluationWithTheSameResult() {
    owner.evaluate();
    loop.advance(Duration.ofSeconds(1));
    peer.evaluate();
    loop.advance(Duration.ofSeconds(1));

    assertThat(owner.states.versioned(ALERT).orElseThrow().stamp().member()).isEqualTo("b");
    assertThat(owner.rivals.contains(ALERT)).isFalse();
  }
}
