package tocsin.server.kubernetes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.server.kubernetes.ObjectDirectory.Rejected;
import tocsin.server.kubernetes.ObjectDirectory.Snapshot;
import tocsin.server.kubernetes.ObjectDirectory.Verdict;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.server.teams.TeamSource;
import tocsin.yaml.Problems.Problem;

/// The documents of one [ObjectDirectory]. Whatever goes wrong with the sidecar or the directory,
/// the last documents stay, and a rejected document without an owner reports the cause.
///
/// One thread at a time may call [#read], [#start] and [#poll].
final class DirectorySource implements TeamSource {
  private static final Logger LOG = LoggerFactory.getLogger(DirectorySource.class);

  /// Allows for a restart of the sidecar, and for requests that time out.
  private static final Duration HEARTBEAT_GRACE = Duration.ofMinutes(2);

  private final ObjectDirectory directory;
  private final TeamConfigs teams;
  private final InstantSource clock;
  private volatile Offer offer = new Offer(List.of(), Map.of());

  /// What [#documents] last returned, which is what [TeamConfigs] asks about while it updates.
  private volatile Offer handedOut = offer;

  private volatile boolean isComplete;

  private Snapshot snapshot = Snapshot.NONE;
  private String snapshotVersion = "";
  private String heartbeatVersion = "";
  private Instant lastHeartbeat;
  private String readError = "";
  private String writeError = "";
  private List<String> offeredErrors = List.of();
  private @Nullable Snapshot offered;
  private @Nullable Verdict reported;

  private record Offer(List<TeamDocument> documents, Map<String, ObjectDocument> objects) {}

  DirectorySource(Path directory, TeamConfigs teams, InstantSource clock) {
    this.directory = new ObjectDirectory(directory);
    this.teams = teams;
    this.clock = clock;
    this.lastHeartbeat = clock.instant();
  }

  /// Reads the directory if it has changed.
  ///
  /// @return whether all objects have been listed at least once
  boolean read() {
    try {
      String beat = directory.heartbeatVersion();
      if (!beat.equals(heartbeatVersion)) {
        heartbeatVersion = beat;
        lastHeartbeat = clock.instant();
      }
      String version = directory.snapshotVersion();
      if (!version.equals(snapshotVersion) || !readError.isEmpty()) {
        snapshot =
            directory.snapshot().orElseThrow(() -> new IOException("objects.json was deleted"));
        snapshotVersion = version;
      }
      readError = "";
    } catch (IOException e) {
      readError = "cannot read the objects: " + e;
    }
    return !snapshot.incomplete();
  }

  @Override
  public boolean isComplete() {
    return isComplete;
  }

  /// Adds the documents to those of the teams.
  void start() {
    teams.add(this);
    poll();
  }

  /// Passes on changes, and writes the verdict back.
  void poll() {
    read();
    List<String> errors = errors();
    if (!snapshot.equals(offered) || !errors.equals(offeredErrors)) {
      if (offered == null || offered.documents().isEmpty()) {
        adoptRuleFiles();
      }
      restoreLastValid(errors);
      offered = snapshot;
      offeredErrors = errors;
      offer(snapshot.documents(), errors);
      isComplete = !snapshot.incomplete();
      teams.changed();
    }
    if (snapshot.intervalSeconds() > 0) {
      report();
    }
  }

  private List<String> errors() {
    var errors = new ArrayList<>(snapshot.errors());
    Duration interval = Duration.ofSeconds(snapshot.intervalSeconds());
    if (!readError.isEmpty()) {
      errors.add(readError);
    } else if (snapshotVersion.isEmpty()) {
      errors.add("no objects have been written there; check the sidecar");
    } else if (interval.isPositive()
        && clock
            .instant()
            .isAfter(lastHeartbeat.plus(interval.multipliedBy(3)).plus(HEARTBEAT_GRACE))) {
      errors.add("the sidecar has stopped, so changes of objects are not applied");
    }
    return errors;
  }

  /// Validates at once, so that the rejections that [#report] finds are those of these versions.
  private void offer(List<ObjectDocument> objects, List<String> errors) {
    var documents = new ArrayList<TeamDocument>();
    var byId = new HashMap<String, ObjectDocument>();
    for (ObjectDocument object : objects) {
      documents.add(object.in(directory.path()));
      byId.put(object.object().id(), object);
    }
    if (!errors.isEmpty()) {
      String id = "Kubernetes objects in " + directory.path();
      documents.add(
          new TeamDocument(
              id,
              TeamDocument.Kind.RULE_FILE,
              id,
              Optional.empty(),
              false,
              "",
              Map.of(),
              String.join("\n", errors)));
    }
    offer = new Offer(List.copyOf(documents), byId);
    teams.update();
  }

  /// A new pod has an empty directory. Offering the earlier versions first gives it the same routes
  /// as its peers, if the current ones are invalid.
  private void restoreLastValid(List<String> errors) {
    var earlier = new HashMap<String, ObjectDocument>();
    snapshot.lastValid().forEach(object -> earlier.put(object.object().id(), object));
    teams.inForce().documents().forEach(running -> earlier.remove(running.document().id()));
    if (!earlier.isEmpty()) {
      offer(
          snapshot.documents().stream()
              .map(object -> earlier.getOrDefault(object.object().id(), object))
              .toList(),
          errors);
    }
  }

  /// `kubernetes sync-rules` kept the last valid version of each object as a rule file. Offering
  /// those first keeps the rules of an object that is invalid during the upgrade.
  private void adoptRuleFiles() {
    try {
      var files = new ArrayList<Path>();
      var versions = new ArrayList<ObjectDocument>();
      for (ObjectDocument object : snapshot.documents()) {
        Path file = Path.of(object.in(directory.path()).name());
        if (object.kind() == TeamDocument.Kind.RULE_FILE && Files.exists(file)) {
          files.add(file);
          versions.add(object.withText(Files.readString(file)));
        } else {
          versions.add(object);
        }
      }
      if (!files.isEmpty()) {
        offer(versions, List.of());
        for (Path file : files) {
          Files.delete(file);
        }
      }
    } catch (IOException e) {
      LOG.atWarn()
          .addKeyValue("dir", directory.path())
          .addKeyValue("err", e)
          .log("Taking over the rule files of sync-rules failed");
    }
  }

  private void report() {
    var accepted = new TreeMap<>(offer.objects());
    var rejected = new ArrayList<Rejected>();
    for (Rejection rejection : teams.inForce().rejections()) {
      ObjectDocument object = accepted.remove(rejection.id());
      if (object != null) {
        String reason =
            rejection.errors().stream().map(Problem::text).collect(Collectors.joining("; "));
        rejected.add(new Rejected(object.object(), reason, rejection.lastValidRuns()));
      }
    }
    var verdict =
        new Verdict(accepted.values().stream().map(ObjectDocument::object).toList(), rejected);
    try {
      if (!verdict.equals(reported)) {
        directory.write(verdict);
        reported = verdict;
        writeError = "";
      }
    } catch (IOException e) {
      if (!e.toString().equals(writeError)) {
        writeError = e.toString();
        LOG.atWarn()
            .addKeyValue("dir", directory.path())
            .addKeyValue("err", e)
            .log("Rejected objects will get no Kubernetes event");
      }
    }
  }

  @Override
  public List<TeamDocument> documents() {
    Offer current = offer;
    handedOut = current;
    return current.documents();
  }

  /// Without a snapshot, the kept versions would be deleted as those of deleted objects.
  @Override
  public Optional<Path> lastValidFolder() {
    return handedOut.objects().isEmpty() && !handedOut.documents().isEmpty()
        ? Optional.empty()
        : Optional.of(directory.lastValid());
  }

  @Override
  public List<Problem> describe(TeamDocument document, List<Problem> errors) {
    ObjectDocument object = handedOut.objects().get(document.id());
    return object == null ? errors : object.describe(errors);
  }
}
