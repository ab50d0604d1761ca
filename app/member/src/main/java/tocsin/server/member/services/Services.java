package tocsin.server.member.services;

import java.util.function.LongConsumer;
import tocsin.server.member.Member;
import tocsin.server.notebooks.NotebookStore;

/// The services of a member, which its HTTP resources and pages share.
public record Services(
    Member member,
    TeamRouting routing,
    AlertService alerts,
    SilenceService silences,
    RecurringSilenceService recurringSilences,
    AckService acks,
    OutboxService outbox,
    ReceiverService receivers,
    PreviewService previews,
    PageService pages,
    ScheduleService schedules,
    HeartbeatService heartbeats,
    ProblemService problems,
    NotebookService notebooks,
    RuleService rules,
    Explanations explanations) {
  /// Creates the services that need nothing of the process around the member, and adds the others.
  ///
  /// @param listingMemory reserves bytes until the current response has been sent
  public static Services of(
      Member member,
      HistoryPart history,
      NotebookStore notebooks,
      RuleService rules,
      Explanations explanations,
      LongConsumer listingMemory) {
    var routing = new TeamRouting(member);
    var alerts = new AlertService(member, routing, listingMemory);
    var outbox = new OutboxService(member.pipeline(), routing);
    var receivers = new ReceiverService(member, routing, outbox, history);
    return new Services(
        member,
        routing,
        alerts,
        new SilenceService(member, alerts),
        new RecurringSilenceService(member.silences()),
        new AckService(member.pipeline()),
        outbox,
        receivers,
        new PreviewService(member, routing, history),
        new PageService(member, receivers),
        new ScheduleService(member),
        new HeartbeatService(member.onCall()),
        new ProblemService(member::problems, member::retire, routing),
        new NotebookService(notebooks),
        rules,
        explanations);
  }
}
