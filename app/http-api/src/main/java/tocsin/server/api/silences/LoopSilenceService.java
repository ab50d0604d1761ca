package tocsin.server.api.silences;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import tocsin.labels.Quoting;
import tocsin.loop.EventLoop;
import tocsin.silence.RecurringEntry;
import tocsin.silence.RecurringSilence;
import tocsin.silence.RecurringSilences;
import tocsin.silence.SilenceSettings;

/// Reads and changes recurring silences on the pipeline's loop.

public final class LoopSilenceService implements SilenceService {
  private final EventLoop loop;
  private final RecurringSilences recurring;
  private final Supplier<SilenceSettings> settings;
  private final Supplier<Instant> clock;

  public LoopSilenceService(
      EventLoop loop,
      RecurringSilences recurring,
      Supplier<SilenceSettings> settings,
      Supplier<Instant> clock) {
    this.loop = loop;
    this.recurring = recurring;
    this.settings = settings;
    this.clock = clock;
  }

  @Override
  public Instant now() {
    return clock.get();
  }

  @Override
  public SilenceSettings settings() {
    return settings.get();
  }

  @Override
  public List<RecurringEntry> list() throws InterruptedException {
    return await(loop.ask(recurring::all));
  }

  @Override
  public Optional<String> problem(RecurringSilence silence) {
    return silence
        .problem(settings().policy(), now())
        .or(() ->
            silence.upcoming(now()).findFirst().isPresent()
                ? Optional.empty()
                : Optional.of("the time intervals match no time in the next four years"));
  }

  @Override
  public Optional<Rejection> save(RecurringSilence silence, boolean replace)
      throws InterruptedException {
    Optional<String> problem = problem(silence);
    if (problem.isEmpty()) {
      problem = await(loop.ask(() -> recurring.overTeamLimit(silence)));
    }
    return problem.isPresent()
        ? reject(400, problem.get())
        : change(silence.name(), () -> recurring.save(silence, replace));
  }

  @Override
  public Optional<Rejection> delete(String name, String user) throws InterruptedException {
    return change(name, () -> recurring.delete(name, user));
  }

  private Optional<Rejection> change(
      String name, Supplier<CompletionStage<RecurringSilences.Result>> change)
      throws InterruptedException {
    String subject = "the recurring silence " + Quoting.quote(name);
    return switch (await(loop.ask(change).thenCompose(written -> written))) {
      case DONE -> Optional.empty();
      case NOT_FOUND -> reject(404, subject + " does not exist");
      case EXISTS -> reject(409, subject + " already exists; replace it or choose another name");
      case READ_ONLY -> reject(409, subject + " is defined in tocsin.yml; change it there");
      case FULL ->
          reject(400, "at most " + RecurringSilences.LIMIT + " recurring silences can exist");
    };
  }

  private static Optional<Rejection> reject(int status, String reason) {
    return Optional.of(new Rejection(status, reason));
  }

  /// Rethrows the cause, so that a disk error or a full loop gets its usual response.
  private static <T> T await(CompletableFuture<T> result) throws InterruptedException {
    try {
      return result.get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }
}
