package tocsin.server.kubernetes;

import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.server.teams.TeamConfigs;

/// Keeps the objects in the directories of `--kubernetes.directory` in force.
public final class DirectoryWatch implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(DirectoryWatch.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  /// A member without the teams' routes sends their alerts to the default receiver. That is better
  /// than no member at all, but only once waiting has not helped.
  private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("kubernetes-objects").factory());

  private DirectoryWatch() {}

  /// Waits for the first listing, adds its objects to `teams`, and then follows their changes.
  public static DirectoryWatch open(List<Path> directories, TeamConfigs teams)
      throws InterruptedException {
    List<DirectorySource> sources =
        directories.stream()
            .distinct()
            .map(path -> new DirectorySource(path, teams, InstantSource.system()))
            .toList();
    if (!sources.stream().allMatch(DirectorySource::read)) {
      LOG.atInfo().addKeyValue("dirs", directories).log("Waiting for Kubernetes objects");
      await(sources);
    }
    var watch = new DirectoryWatch();
    long pause = POLL_INTERVAL.toMillis();
    for (DirectorySource source : sources) {
      source.start();
      var _ =
          watch.thread.scheduleWithFixedDelay(
              () -> poll(source), pause, pause, TimeUnit.MILLISECONDS);
    }
    return watch;
  }

  private static void await(List<DirectorySource> sources) throws InterruptedException {
    for (long left = START_TIMEOUT.dividedBy(POLL_INTERVAL); left > 0; left--) {
      Thread.sleep(POLL_INTERVAL);
      if (sources.stream().allMatch(DirectorySource::read)) {
        return;
      }
    }
    LOG.atError().log("Starting without some Kubernetes objects; they will be added later");
  }

  private static void poll(DirectorySource source) {
    try {
      source.poll();
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("Reading Kubernetes objects failed");
    }
  }

  @Override
  public void close() {
    thread.shutdown();
  }
}
