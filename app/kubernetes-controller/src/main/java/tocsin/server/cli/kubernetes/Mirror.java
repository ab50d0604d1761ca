package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import tocsin.files.FileErrors;
import tocsin.server.cli.kubernetes.Listing.Selection;
import tocsin.server.kubernetes.ObjectDirectory;
import tocsin.server.kubernetes.ObjectDirectory.Snapshot;
import tocsin.server.kubernetes.ObjectDirectory.Verdict;
import tocsin.server.kubernetes.ObjectDocument;

/// Keeps a directory equal to the selected objects of one kind, and returns the server's rejections
/// as events.
final class Mirror implements AutoCloseable {
  /// While the server waits for the first listing, a failed one is retried sooner.
  private static final Duration FIRST_RETRY = Duration.ofSeconds(2);

  private final KubernetesApi api;
  private final Selection selection;
  private final Conversion conversion;
  private final ObjectDirectory directory;
  private final Optional<LastValidObjects> kept;
  private final Duration interval;
  private final PrintStream log;
  private final Events events;
  private final ChangeWatch watch;
  private Snapshot written = Snapshot.NONE;
  private Instant nextFullListing = Instant.MIN;
  private String lastFileError = "";

  /// Continues from what the directory has.
  ///
  /// @param interval zero for a single listing
  Mirror(
      KubernetesApi api,
      Selection selection,
      Conversion conversion,
      ObjectDirectory directory,
      Optional<LastValidObjects> kept,
      Duration interval,
      PrintStream log) {
    this.api = api;
    this.selection = selection;
    this.conversion = conversion;
    this.directory = directory;
    this.kept = kept;
    this.interval = interval;
    this.log = log;
    this.events = new Events(api, log);
    this.watch = new ChangeWatch(api.server(), log);
    try {
      written = directory.snapshot().orElse(Snapshot.NONE);
    } catch (IOException e) {
      log.println("Replacing the objects: " + FileErrors.describe(e));
    }
  }

  void startWatching() {
    ObjectKind kind = selection.kind();
    for (String namespace : selection.requests()) {
      watch.add(
          kind.path(namespace),
          "labelSelector=" + KubernetesApi.encode(selection.selector().orElseThrow()));
    }
    if (kind == ObjectKind.ROUTES && !conversion.baseObject.isEmpty()) {
      watch.add(
          kind.path(conversion.ownNamespace),
          "fieldSelector=" + KubernetesApi.encode("metadata.name=" + conversion.baseObject));
    }
  }

  /// Does what is due.
  ///
  /// @return whether the directory is up to date, and all objects could be converted
  boolean step(Instant now) {
    try {
      boolean full = !now.isBefore(nextFullListing);
      if (watch.takeChange() || full) {
        list(full, now);
        lastFileError = "";
      }
      Verdict verdict = directory.verdict();
      events.record(verdict.rejected(), now);
      if (kept.isPresent()) {
        kept.get().keep(verdict.accepted());
      }
    } catch (IOException e) {
      String error = FileErrors.describe(e);
      if (!error.equals(lastFileError)) {
        log.println("Using " + directory.path() + " failed: " + error);
      }
      lastFileError = error;
    }
    return lastFileError.isEmpty()
        && written.errors().isEmpty()
        && written.documents().stream().allMatch(each -> each.error().isEmpty());
  }

  private void list(boolean full, Instant now) throws IOException {
    long seconds = Math.ceilDiv(interval.toMillis(), 1000);
    Snapshot listed = new Listing(api, selection, conversion, kept, written, full).run(seconds);
    if (full) {
      nextFullListing = now.plus(listed.incomplete() ? FIRST_RETRY : interval);
    }
    if (!listed.equals(written)) {
      directory.write(listed);
      describe(listed);
      written = listed;
    }
    directory.beat(now);
    if (kept.isPresent() && !listed.incomplete()) {
      kept.get().retain(listed.documents().stream().map(ObjectDocument::object).toList());
    }
  }

  private void describe(Snapshot listed) {
    listed.errors().forEach(error -> log.println("Keeping the last versions: " + error));
    listed.documents().stream()
        .filter(each -> !each.error().isEmpty() && !written.documents().contains(each))
        .forEach(each -> log.println(each.error()));
    log.printf(
        "Wrote %d %s objects to %s%n",
        listed.documents().size(), selection.kind().title(), directory.path());
  }

  @Override
  public void close() {
    watch.close();
  }
}
