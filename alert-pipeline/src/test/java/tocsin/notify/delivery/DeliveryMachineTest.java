package tocsin.notify.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tocsin.cluster.ClusterTiming;
import tocsin.notify.lease.LeaseResult;
import tocsin.notify.lease.PeerWait;
import tocsin.notify.lease.PeerWaitPolicy;
import tocsin.notify.plan.Plan;
import tocsin.notify.plan.Selection;
import tocsin.notify.plan.SendReason;
import tocsin.outbox.DeliveryPolicy;
import tocsin.replica.WriteResult;

/// Transitions that need a fault at an exact moment, or a very large backlog.
final class DeliveryMachineTest {
  private static final Instant NOW = Instant.EPOCH;
  private static final Plan.Send PLAN = new Plan.Send(Selection.EMPTY, SendReason.ALL_RESOLVED);

  private Duration minorityHold = Duration.ZERO;
  private Optional<PeerWait.LeaseHeld> peerLease = Optional.empty();
  private boolean backlogFull;
  private boolean shuttingDown;

  static List<LeaseResult> uncertainLeases() {
    return List.of(
        new LeaseResult.DiskError("no space left"),
        new LeaseResult.Unconfirmed(WriteResult.Reason.PEERS_FAILED));
  }

  @ParameterizedTest
  @MethodSource("uncertainLeases")
  void anUncertainLeaseSendsWithItsReasonUnlessAMinorityHoldApplies(LeaseResult lease) {
    var answer = new DeliveryEvent.LeaseAnswered(lease);
    assertThat(step(new DeliveryState.AcquiringLease(), answer).effects())
        .contains(new Effect.Send(PLAN, lease));
    minorityHold = Duration.ofMinutes(1);
    assertAbandons(
        answer,
        new DeliveryState.WaitingForPeers(new PeerWait.MinorityHold(NOW.plus(minorityHold))));
  }

  @Test
  void aLostLeaseReturnsThePermit() {
    var answer = new DeliveryEvent.LeaseAnswered(new LeaseResult.HeldByPeer("b"));
    assertAbandons(answer, new DeliveryState.Queued());
    peerLease = Optional.of(new PeerWait.LeaseHeld("b", NOW.plusSeconds(10)));
    assertAbandons(answer, new DeliveryState.WaitingForPeers(peerLease.get()));
  }

  @Test
  void shutdownAbandonsALeaseRequestButWaitsForASend() {
    shuttingDown = true;
    assertAbandons(new DeliveryEvent.Shutdown(), new DeliveryState.Stopped());
    var sending = new DeliveryState.Sending(PLAN, false);
    assertThat(step(sending, new DeliveryEvent.Shutdown()).state().phase()).isEqualTo(sending);
  }

  @Test
  void aResolvedGroupBeyondTheBacklogLimitBecomesADeadLetter() {
    backlogFull = true;
    var step = step(new DeliveryState.Queued(), new DeliveryEvent.Flushed());
    assertThat(step.state().phase()).isEqualTo(new DeliveryState.Idle());
    assertThat(step.effects())
        .anyMatch(effect -> effect instanceof Effect.PersistFailure failure && failure.dead())
        .contains(new Effect.Complete(true))
        .doesNotContain(new Effect.ClearEntry());
  }

  private void assertAbandons(DeliveryEvent event, DeliveryState.Phase next) {
    var step = step(new DeliveryState.AcquiringLease(), event);
    assertThat(step.state().phase()).isEqualTo(next);
    assertThat(step.effects())
        .containsOnlyOnce(new Effect.ReturnPermit(), new Effect.ReleaseLease(Optional.empty()))
        .noneMatch(Effect.Send.class::isInstance);
  }

  private DeliveryMachine.Step step(DeliveryState.Phase phase, DeliveryEvent event) {
    return DeliveryMachine.step(
        new DeliveryState(phase, new RetryState(NOW, 0)), event, NOW, new Context());
  }

  private final class Context implements DeliveryContext {
    @Override
    public Plan plan() {
      return PLAN;
    }

    @Override
    public PeerWaitPolicy peers() {
      return new PeerWaitPolicy(timing(), false, true, true, 0, peerLease, minorityHold);
    }

    @Override
    public ClusterTiming timing() {
      return ClusterTiming.DEFAULT;
    }

    @Override
    public DeliveryPolicy policy() {
      return DeliveryPolicy.DEFAULT;
    }

    @Override
    public boolean sendResolved() {
      return true;
    }

    @Override
    public Duration targetPause(Plan.Send plan) {
      return Duration.ZERO;
    }

    @Override
    public boolean isBacklogFull() {
      return backlogFull;
    }

    @Override
    public boolean hasMoreThan(Selection sent) {
      return false;
    }

    @Override
    public boolean isShuttingDown() {
      return shuttingDown;
    }

    @Override
    public double jitter() {
      return 0.5;
    }
  }
}
