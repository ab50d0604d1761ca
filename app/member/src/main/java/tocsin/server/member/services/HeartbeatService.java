package tocsin.server.member.services;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import tocsin.labels.Scope;
import tocsin.loop.EventLoop;
import tocsin.oncall.Heartbeat;
import tocsin.oncall.Heartbeats;
import tocsin.server.member.alerts.OnCallPart;
import tocsin.server.member.environment.LoopCalls;

/// The heartbeats whose alerts are in a scope.
public final class HeartbeatService {
  private final EventLoop loop;
  private final Heartbeats heartbeats;

  HeartbeatService(OnCallPart part) {
    this.loop = part.loop();
    this.heartbeats = part.heartbeats();
  }

  /// Whether no team has a heartbeat.
  public boolean isEmpty() {
    return heartbeats.isEmpty();
  }

  public List<Heartbeats.Status> list(Optional<Scope> scope) throws InterruptedException {
    return LoopCalls.read(loop, heartbeats::list).stream()
        .filter(each -> each.heartbeat().isVisibleTo(scope))
        .toList();
  }

  /// Records a ping, and returns whether the scope has that heartbeat.
  public boolean ping(Optional<Scope> scope, String name) throws InterruptedException {
    return report(scope, name, heartbeats::ping);
  }

  /// Raises the alert of a heartbeat until its next ping, and returns whether the scope has it.
  public boolean fail(Optional<Scope> scope, String name) throws InterruptedException {
    return report(scope, name, heartbeats::fail);
  }

  private boolean report(
      Optional<Scope> scope, String name, Function<Heartbeat, CompletionStage<Void>> write)
      throws InterruptedException {
    Optional<Heartbeat> found = heartbeats.get(name).filter(each -> each.isVisibleTo(scope));
    if (found.isPresent()) {
      LoopCalls.await(loop, () -> write.apply(found.get()));
    }
    return found.isPresent();
  }
}
