package tocsin.server.member.cluster;

import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.duration.DurationText;
import tocsin.mesh.ClusterClock;

/// Describes the members' wrong clocks, for the log and the banner. Thread-safe.
final class ClockProblems {
  private static final Logger LOG = LoggerFactory.getLogger(ClockProblems.class);

  private final ClusterClock clock;
  private final AtomicReference<Wrong> logged = new AtomicReference<>(new Wrong(false, Set.of()));

  private record Wrong(boolean own, Set<String> peers) {}

  ClockProblems(ClusterClock clock) {
    this.clock = clock;
  }

  List<String> current() {
    var problems = new ArrayList<String>();
    clock
        .error()
        .ifPresent(error ->
            problems.add(
                "This member's clock is "
                    + describe(error)
                    + " its peers'. Until it is corrected, this member uses"
                    + " their time and leaves notifications and rules to"
                    + " them"));
    clock
        .peerErrors()
        .forEach((peer, error) ->
            problems.add(
                "The clock of %s is %s this member's time. Synchronize the clocks"
                    .formatted(peer, describe(error))));
    return problems;
  }

  void logChanges() {
    var wrong = new Wrong(clock.error().isPresent(), clock.peerErrors().keySet());
    if (logged.getAndSet(wrong).equals(wrong)) {
      return;
    }
    List<String> problems = current();
    problems.forEach(LOG::warn);
    if (problems.isEmpty()) {
      LOG.info("The clocks of the live members agree again");
    }
  }

  private static String describe(Duration error) {
    return DurationText.format(error.abs().plusMillis(500).truncatedTo(ChronoUnit.SECONDS))
        + (error.isNegative() ? " behind" : " ahead of");
  }
}
