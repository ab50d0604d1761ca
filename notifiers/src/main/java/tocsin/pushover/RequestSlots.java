package tocsin.pushover;

import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import tocsin.http.HttpSettings;

/// Keeps to the two concurrent requests that Pushover allows an address. The limit belongs to the
/// process, so equal instances share it, across receivers and reloads.
///
/// @param http separates the integrations with another proxy, so that one which hangs delays no
///   others
record RequestSlots(URI api, HttpSettings http) {
  private static final int SLOTS = 2;

  /// Longer sends messages that are out of date; shorter fails attempts during a storm.
  private static final Duration MAX_WAIT = Duration.ofSeconds(30);

  private static final Map<RequestSlots, Shared> IN_USE = new ConcurrentHashMap<>();

  /// The slots, and the number of requests that hold or await one.
  private record Shared(Semaphore slots, int requests) {}

  /// Makes one request.
  interface Action<T> {
    T run() throws IOException, InterruptedException;
  }

  /// Runs an action in its turn; empty if no slot became free in time.
  <T> Optional<T> run(Action<T> action) throws IOException, InterruptedException {
    Semaphore slots =
        IN_USE
            .merge(
                this,
                new Shared(new Semaphore(SLOTS, true), 1),
                (known, _) -> new Shared(known.slots(), known.requests() + 1))
            .slots();
    try {
      if (!slots.tryAcquire(MAX_WAIT.toMillis(), TimeUnit.MILLISECONDS)) {
        return Optional.empty();
      }
      try {
        return Optional.of(action.run());
      } finally {
        slots.release();
      }
    } finally {
      IN_USE.computeIfPresent(
          this,
          (_, known) -> known.requests() == 1 ? null : new Shared(slots, known.requests() - 1));
    }
  }
}
