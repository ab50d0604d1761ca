package tocsin.server.forms;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.server.forms.Submission.State;

/// Chooses the one copy of a form that acts, among those that reach any member. Members that cannot
/// reach each other each choose one.
public final class Submissions {
  /// Beyond this, forms act without being remembered.
  private static final int MAX_ENTRIES = 20_000;

  /// A request that has not ended by then is taken for lost, with an unknown result.
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final ReplicatedMap<String, Submission> map;
  private final EventLoop loop;

  /// Opens the map. Call it on `loop`.
  public Submissions(Replication replication, EventLoop loop) {
    this.map = replication.open(SubmissionSchema.MAP, loop);
    this.loop = loop;
  }

  /// Claims a form for a request, unless another has it. Completes with the other's submission, or
  /// empty if this request is to act. A failed disk does not keep a user from acting.
  public CompletableFuture<Optional<Submission>> claim(String form, String request) {
    return loop.ask(
            () -> {
              Optional<Submission> earlier = ofAnother(form, request);
              if (earlier.isPresent() || map.size() >= MAX_ENTRIES) {
                return CompletableFuture.completedStage(earlier);
              }
              return map.write(form, new Submission(request, loop.now(), State.RUNNING, "", ""))
                  .thenApply(_ -> ofAnother(form, request));
            })
        .thenCompose(claimed -> claimed);
  }

  private Optional<Submission> ofAnother(String form, String request) {
    return map.get(form)
        .filter(each -> each.state() != State.REFUSED && !each.request().equals(request));
  }

  /// Whether it is worth waiting for the result.
  public boolean isRunning(Submission submission) {
    return submission.state() == State.RUNNING
        && loop.now().isBefore(submission.at().plus(TIMEOUT));
  }

  /// Records the result for later copies.
  public void done(String form, String location, String notice) {
    end(form, State.DONE, location, notice);
  }

  /// Records that the form has changed nothing.
  public void refused(String form) {
    end(form, State.REFUSED, "", "");
  }

  private void end(String form, State state, String location, String notice) {
    loop.executeUnbounded(() ->
        map.get(form).ifPresent(claim -> map.write(form, claim.with(state, location, notice))));
  }
}
