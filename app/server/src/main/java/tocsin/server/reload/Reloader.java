package tocsin.server.reload;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.files.FileSnapshot;
import tocsin.server.environment.AlertmanagersPart;
import tocsin.server.http.ControlPages;
import tocsin.server.member.Member;
import tocsin.server.member.configuration.Configuration;
import tocsin.server.member.environment.StartException;
import tocsin.server.metrics.SelfScraping;
import tocsin.server.storages.StoragesPart;
import tocsin.yaml.Problems.Problem;

/// Reloads the configuration. Everything that can fail is done before the member is changed.
public final class Reloader implements ControlPages.Reloading {
  private static final Logger LOG = LoggerFactory.getLogger(Reloader.class);
  private static final Duration LONGEST_WAIT_FOR_START = Duration.ofMinutes(2);

  private final ConfigReader reader;
  private final Member member;
  private final Followers followers;
  private final LoadRecorder loads;
  private final LoadedFiles loadedFiles;
  private final SavedSnapshot saved;
  private final ReentrantLock loading = new ReentrantLock();
  private final CountDownLatch started = new CountDownLatch(1);
  private volatile FileSnapshot inForce = new FileSnapshot();
  private volatile List<Problem> errors = List.of();

  /// The components outside the member that follow the configuration.
  public record Followers(
      StoragesPart storages,
      AlertmanagersPart alertmanagers,
      ShadowRulesPart shadowRules,
      SelfScraping scraping,
      ConfigWarnings warnings,
      ClusterVariables variables,
      Consumer<Configuration> rollbackWarnings) {}

  public Reloader(
      ConfigReader reader,
      Member member,
      Followers followers,
      LoadRecorder loads,
      LoadedFiles loadedFiles,
      SavedSnapshot saved) {
    this.reader = reader;
    this.member = member;
    this.followers = followers;
    this.loads = loads;
    this.loadedFiles = loadedFiles;
    this.saved = saved;
  }

  /// Allows reloads, once the member has started with its first configuration.
  public void started(FileSnapshot first) {
    saved.deleteIfDisabled();
    saved.replace(first);
    loadedFiles.loaded(first);
    loads.started();
    first.run(() -> followers.rollbackWarnings().accept(member.config().current()));
    inForce = first;
    started.countDown();
    followers.variables().onChange(this::updateLabels);
  }

  @Override
  public void reload() throws ControlPages.ReloadException {
    if (!awaitStart()) {
      throw new ControlPages.ReloadException("the member is still starting");
    }
    Optional<String> error = reloadOrLog();
    if (error.isPresent()) {
      throw new ControlPages.ReloadException(error.get());
    }
  }

  /// The HTTP server listens, and reports that it is ready, before the last steps of the start.
  private boolean awaitStart() {
    try {
      return started.await(LONGEST_WAIT_FOR_START.toSeconds(), TimeUnit.SECONDS);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Reloads, and returns the error if the previous configuration stays active.
  public Optional<String> reloadOrLog() {
    var files = new FileSnapshot();
    loading.lock();
    try {
      apply(files.call(reader::read), reader::accepted);
      inForce = files;
      followers.variables().loaded();
      saved.replace(files);
      loadedFiles.loaded(files);
      loads.loaded();
      errors = List.of();
      return Optional.empty();
    } catch (StartException e) {
      String error = String.valueOf(e.getMessage());
      reader.refuse();
      loadedFiles.refused(files);
      loads.failed(e.problems());
      LOG.atError()
          .addKeyValue("err", error)
          .log("Loading configuration file failed; the previous configuration stays active");
      errors = e.problems();
      return Optional.of(error);
    } finally {
      loading.unlock();
    }
  }

  /// Parses the files in force again if other variables must stay as text. It does not look at the
  /// disk, whose files may be invalid or only partly deployed.
  private void updateLabels() {
    loading.lock();
    try {
      if (reader.hasOutdatedLabels()) {
        apply(reader.readAgain(inForce), _ -> reader.acceptedAgain());
      }
    } catch (StartException e) {
      LOG.atError()
          .addKeyValue("err", e.getMessage())
          .log("Updating the variables in labels failed; the next reload will do it");
    } finally {
      loading.unlock();
    }
  }

  /// The errors of the last reload, if it failed.
  List<Problem> errors() {
    return errors;
  }

  private void apply(Configuration read, Consumer<Configuration> accept) throws StartException {
    var following = followers.shadowRules().prepare(read.settings());
    var storages = followers.storages().use(read.settings().storages());
    followers.alertmanagers().use(read.settings());

    accept.accept(read);
    followers.scraping().every(read.settings().selfScrape());
    followers.shadowRules().use(following);
    member.apply(read, storages);
    followers.warnings().loaded();
    followers.rollbackWarnings().accept(member.config().current());
  }

  /// Whether a configuration file has changed since it was last read.
  public boolean filesChanged() {
    return reader.hasChanged();
  }
}
