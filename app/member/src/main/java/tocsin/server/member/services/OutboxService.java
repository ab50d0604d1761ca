package tocsin.server.member.services;

import java.util.List;
import java.util.Optional;
import tocsin.labels.Scope;
import tocsin.nflog.LogKey;
import tocsin.outbox.Outbox;
import tocsin.outbox.OutboxEntry;
import tocsin.server.member.alerts.PipelinePart;

/// The undelivered notifications of a scope. A group that can hold the alerts of several teams is
/// visible to none of them.
public final class OutboxService {
  private final PipelinePart part;
  private final TeamRouting routing;

  OutboxService(PipelinePart part, TeamRouting routing) {
    this.part = part;
    this.routing = routing;
  }

  /// The entries, oldest first.
  public List<Outbox.Entry> entries(Optional<Scope> scope) throws InterruptedException {
    List<Outbox.Entry> all = part.read(pipeline -> pipeline.notifications().outboxEntries().open());
    return routing.filter(scope, all, (visible, entry) -> isVisible(visible, entry.key()));
  }

  /// Retries or discards entries, and returns how many still existed.
  public int decide(Optional<Scope> scope, List<LogKey> entries, OutboxEntry.State as)
      throws InterruptedException {
    List<LogKey> own = routing.filter(scope, entries, OutboxService::isVisible);
    return part.read(pipeline -> {
      Outbox outbox = pipeline.notifications().outboxEntries();
      int done = 0;
      for (LogKey key : own) {
        boolean existed = as == OutboxEntry.State.DROPPED ? outbox.drop(key) : outbox.retry(key);
        done += existed ? 1 : 0;
      }
      return done;
    });
  }

  private static boolean isVisible(VisibleRouting visible, LogKey entry) {
    return visible.monitors(entry.receiver()) && visible.confinesGroup(entry.group());
  }
}
