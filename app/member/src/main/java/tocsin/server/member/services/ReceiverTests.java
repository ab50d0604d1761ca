package tocsin.server.member.services;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.notify.Integration;
import tocsin.notify.Notification;
import tocsin.notify.Notifier;
import tocsin.notify.Receiver;
import tocsin.notify.SendRequest;
import tocsin.notify.SendResult;
import tocsin.outbox.IntegrationId;
import tocsin.receipt.FollowUp;
import tocsin.receipt.Ticket;
import tocsin.server.member.alerts.PipelinePart;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.services.ReceiverService.Tested;

/// Sends test notifications on the caller's thread. They bypass the queue and the notification log.
record ReceiverTests(PipelinePart part, Environment environment) {
  /// A phone rings for a minute.
  private static final Duration OUTCOME_WAIT = Duration.ofSeconds(75);

  List<Tested> test(Receiver receiver) throws InterruptedException {
    String name = receiver.name();
    var tested = new ArrayList<Tested>();
    for (Integration each : receiver.integrations()) {
      tested.add(part.shadow().isPresent() ? refused(name, each) : test(name, each));
    }
    for (Tested each : tested) {
      if (each.delivery() instanceof SendResult.Delivered) {
        part.loop().executeUnbounded(() -> part.pipeline().notifications().tested(each.place()));
      }
    }
    return tested;
  }

  private static Tested refused(String receiver, Integration integration) {
    return new Tested(
        new IntegrationId(receiver, integration.name(), integration.index()),
        new SendResult.Refused(SendResult.FailureReason.OTHER, "nothing is sent in shadow mode"),
        Duration.ZERO);
  }

  /// Resolves the test alert at once if it opened an incident.
  private Tested test(String receiver, Integration integration) throws InterruptedException {
    Instant now = environment.clock().instant();
    long start = environment.monotonicNanos();
    Notifier notifier = integration.notifier();
    SendResult delivery = notifier.send(SendRequest.first(TestMessage.firing(receiver, now)));
    Optional<FollowUp> followUp =
        integration.followUp().filter(found -> !(found instanceof FollowUp.Alarm));
    if (followUp.isPresent() && delivery instanceof SendResult.Delivered accepted) {
      delivery = outcome(followUp.get(), accepted);
    }
    var took = Duration.ofNanos(environment.monotonicNanos() - start);
    if (delivery instanceof SendResult.Delivered sent && integration.closesIncidents()) {
      Notification resolved = TestMessage.resolved(receiver, now, sent.receiverData());
      SendResult end = notifier.send(SendRequest.first(resolved));
      delivery = end instanceof SendResult.Delivered ? delivery : end;
    }
    if (delivery instanceof SendResult.Delivered sent && !sent.templateError().isEmpty()) {
      delivery = sent.withReply(sent.reply() + ", but a template failed: " + sent.templateError());
    }
    return new Tested(
        new IntegrationId(receiver, integration.name(), integration.index()), delivery, took);
  }

  /// Waits for the outcome of a call or an SMS.
  private SendResult outcome(FollowUp followUp, SendResult.Delivered accepted)
      throws InterruptedException {
    Optional<Ticket> ticket = accepted.ticket();
    if (ticket.isEmpty()) {
      return accepted;
    }
    long deadline = environment.monotonicNanos() + OUTCOME_WAIT.toNanos();
    while (environment.monotonicNanos() - deadline < 0) {
      environment.sleep(Duration.ofSeconds(1));
      if (followUp.poll(ticket.get().id()) instanceof FollowUp.Ended(var state, String text)) {
        return state.failure().isPresent()
            ? new SendResult.Refused(SendResult.FailureReason.OTHER, text)
            : accepted.withReply(text);
      }
    }
    return accepted.withReply(accepted.reply() + "; the outcome is not known yet");
  }
}
