package tocsin.server.teams;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.config.settings.Scopes;
import tocsin.config.settings.Settings;
import tocsin.config.settings.Storages;
import tocsin.config.storages.StorageSyntax;
import tocsin.files.LastValidFiles;
import tocsin.labels.Scope;
import tocsin.metering.RequestMemory;
import tocsin.notify.Receiver;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.DeliveryPolicies;
import tocsin.pipeline.ConfiguredReach;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.RuleGroupSpec;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// Decides which version of each team document is in force. An invalid one leaves its last valid
/// version running, and affects no other document. Only what has changed is parsed again.
public final class TeamConfigs {
  private static final Logger LOG = LoggerFactory.getLogger(TeamConfigs.class);

  private static final Set<TeamDocument.Kind> INHERITING =
      Set.of(TeamDocument.Kind.ROUTES, TeamDocument.Kind.ROOT_ROUTES);

  private final ExpressionSyntax syntax;
  private final InstantSource clock;
  private final List<TeamSource> sources = new CopyOnWriteArrayList<>();
  private final ReentrantLock lock = new ReentrantLock();

  /// The newest version of each document, valid or not.
  private final Map<String, CompiledDocument> newest = new HashMap<>();

  /// The rules that have passed [#check] since the last update, which need not parse them again.
  private final Map<String, CompiledDocument> checked = new HashMap<>();

  private final SortedMap<String, CompiledDocument> running = new TreeMap<>();
  private final SortedMap<String, Rejection> rejections = new TreeMap<>();
  private volatile Server server;
  private TeamAllocations ledger;
  private volatile InForce inForce = new InForce(List.of(), List.of());
  private volatile Runnable listener = () -> {};

  /// The server's own configuration, without that of teams.
  public record Server(
      AlertmanagerFile.Read routing,
      List<RuleGroupSpec> rules,
      Scopes scopes,
      Storages storages,
      ReceiverGraph reach,
      TeamRoutesReader routes) {
    public Server(AlertmanagerFile.Read routing, List<RuleGroupSpec> rules, Settings settings) {
      this(
          routing,
          rules,
          settings.scopes(),
          settings.storages(),
          ConfiguredReach.offline(
              routing.pipeline().receivers(), routing.pipeline().outbox(), settings.onCall()),
          TeamRoutesReader.of(routing).allowing(settings.teamAccess()));
    }
  }

  /// The documents that run and those that were rejected, each sorted by id.
  public record InForce(List<CompiledDocument> documents, List<Rejection> rejections) {
    /// The rule groups of all teams.
    public List<RuleGroupSpec> groups() {
      return documents.stream().flatMap(document -> document.groups().stream()).toList();
    }

    /// The routing of all teams.
    public List<RoutingFragment> fragments() {
      return documents.stream().flatMap(document -> document.routing().stream()).toList();
    }

    /// Adds the teams' steps, schedules and heartbeats to the server's.
    public OnCallConfig addTo(OnCallConfig server) {
      var owners = new HashMap<String, Scope>();
      for (RoutingFragment fragment : fragments()) {
        fragment
            .source()
            .scope()
            .ifPresent(team -> fragment.receivers().forEach(each -> owners.put(each.name(), team)));
      }
      return server.with(documents.stream().map(CompiledDocument::onCall).toList()).ownedBy(owners);
    }

    /// The routing of the teams in a scope.
    public List<RoutingFragment> fragments(Scope scope) {
      return documents.stream()
          .filter(each -> each.document().owner().filter(scope::includes).isPresent())
          .flatMap(document -> document.routing().stream())
          .toList();
    }
  }

  /// Starts without sources.
  public TeamConfigs(Server server, ExpressionSyntax syntax, InstantSource clock) {
    this.server = server;
    this.syntax = syntax;
    this.clock = clock;
    this.ledger = new TeamAllocations(server.routing().pipeline(), server.rules());
  }

  /// Adds a source, which the next [#update] reads.
  public void add(TeamSource source) {
    sources.add(source);
  }

  /// Sets what [#changed] calls. It must not block.
  public void onChange(Runnable schedule) {
    listener = schedule;
  }

  /// Reports that a source has other documents. They are applied soon, on another thread.
  public void changed() {
    listener.run();
  }

  /// The result of the last [#update].
  public InForce inForce() {
    return inForce;
  }

  /// The server's settings for teams. A source that is being read sees those being applied.
  public Scopes scopes() {
    return server.scopes();
  }

  /// Whether a team may store a group with `source_tenants`.
  public boolean allowsSourceTenants(Optional<Scope> team) {
    return server.routes().allowsSourceTenants(team);
  }

  /// Parses a document, and changes nothing.
  public CompiledDocument compile(TeamDocument document) {
    return CompiledDocument.of(
        document,
        new StorageSyntax(syntax, server.storages(), document.scope().isPresent()),
        server.routes());
  }

  /// Why a document could not be added, or replace the one with its id; empty if it could.
  public List<Problem> check(CompiledDocument document) {
    lock.lock();
    try (var _ = RequestMemory.uncharged()) {
      // Reading all sources for each of many writes is slow, and a stored group's name is
      // its own, so that is needed only to count.
      if (document.document().kind() != TeamDocument.Kind.RULE_GROUP
          || TeamAllocations.isLimited(document, server.scopes())) {
        update();
      }
      List<Problem> objections = objections(document, true);
      if (objections.isEmpty()) {
        objections = inDocument(document, emptiedReceiver(document));
      }
      if (objections.isEmpty() && document.routing().isEmpty()) {
        checked.put(document.document().id(), document);
      }
      return objections;
    } finally {
      lock.unlock();
    }
  }

  /// The status route shows a tenant the receivers that its alerts reach by name only. Grafana
  /// saves that view with the first edit, which would end the tenant's pages.
  private Optional<String> emptiedReceiver(CompiledDocument upload) {
    TeamDocument document = upload.document();
    if (document.kind() != TeamDocument.Kind.ALERTMANAGER || document.scope().isEmpty()) {
      return Optional.empty();
    }
    var working = new HashSet<>(server.reach().working());
    running.values().stream()
        .filter(each ->
            each.document().scope().isEmpty() || each.document().scope().equals(document.scope()))
        .forEach(each -> working.addAll(reach(each).working()));
    ReceiverGraph uploaded = reach(upload);
    Set<String> known =
        Optional.ofNullable(running.get(document.id())).stream()
            .flatMap(TeamConfigs::receivers)
            .map(Receiver::name)
            .collect(Collectors.toSet());
    List<String> emptied =
        receivers(upload)
            .filter(each -> uploaded.discards(each.name()) && !known.contains(each.name()))
            .map(each -> each.name().substring(document.name().length()))
            .filter(working::contains)
            .toList();
    return emptied.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "these receivers have no integrations, and would replace those of the same name that notify now: %s. Give them their integrations, or other names if they are meant to discard alerts"
                .formatted(String.join(", ", emptied)));
  }

  private static ReceiverGraph reach(CompiledDocument document) {
    return ConfiguredReach.offline(
        receivers(document).toList(), DeliveryPolicies.DEFAULT, document.onCall());
  }

  private static Stream<Receiver> receivers(CompiledDocument document) {
    return document.routing().stream().flatMap(routing -> routing.receivers().stream());
  }

  /// Replaces the server's configuration, on which routes depend, and updates.
  public InForce use(Server other) {
    lock.lock();
    try {
      boolean otherStorages = !server.storages().equals(other.storages());
      TeamRoutesReader before = server.routes();
      TeamRoutesReader after = other.routes();
      Predicate<CompiledDocument> otherRights =
          each -> !before.allowsTheSame(after, each.document().scope());
      server = other;
      // A team loses a right at once, so its last valid version may not stay in force.
      newest.values().removeIf(otherRights);
      running
          .values()
          .removeIf(
              otherRights.and(
                  each -> each.routing().isPresent() && !compile(each.document()).isValid()));
      if (otherStorages) {
        // A group may now be in the wrong language for its storage.
        newest.clear();
        running
            .values()
            .removeIf(each -> each.routing().isEmpty() && !compile(each.document()).isValid());
      }
      ledger = new TeamAllocations(other.routing().pipeline(), other.rules());
      newest.values().removeIf(each -> INHERITING.contains(each.document().kind()));
      running.values().removeIf(document -> ledger.conflict(document).isPresent());
      running.values().forEach(ledger::add);
      return update();
    } finally {
      lock.unlock();
    }
  }

  /// Whether every source has delivered all of its documents.
  public boolean isComplete() {
    return sources.stream().allMatch(TeamSource::isComplete);
  }

  /// Reads all sources.
  public InForce update() {
    lock.lock();
    try {
      var present = new HashSet<String>();
      var changed = new ArrayList<Runnable>();
      for (TeamSource source : sources) {
        List<TeamDocument> documents = source.documents();
        Optional<LastValidFiles> files = source.lastValidFolder().map(LastValidFiles::new);
        files.ifPresent(kept -> kept.retain(documents.stream().map(TeamDocument::id).toList()));
        for (TeamDocument document : documents) {
          if (present.add(document.id()) && !isRunning(document)) {
            files.ifPresent(kept -> restore(document, kept));
            changed.add(() -> offer(source, document, files));
          }
        }
      }
      // What is deleted or restored counts for the limits before anything new does.
      retain(present);
      changed.forEach(Runnable::run);
      checked.clear();
      inForce = new InForce(List.copyOf(running.values()), List.copyOf(rejections.values()));
      return inForce;
    } finally {
      lock.unlock();
    }
  }

  private boolean isRunning(TeamDocument document) {
    CompiledDocument known = newest.get(document.id());
    return known != null
        && known.document().equals(document)
        && running.containsKey(document.id())
        && !rejections.containsKey(document.id());
  }

  private void retain(Set<String> present) {
    newest.keySet().retainAll(present);
    rejections.keySet().retainAll(present);
    running.values().stream()
        .filter(each -> !present.contains(each.document().id()))
        .forEach(ledger::remove);
    running.keySet().retainAll(present);
  }

  private void restore(TeamDocument document, LastValidFiles files) {
    if (!newest.containsKey(document.id()) && !running.containsKey(document.id())) {
      files
          .read(document.id())
          .map(document::withText)
          .map(this::compile)
          .filter(old -> objections(old, false).isEmpty())
          .ifPresent(this::run);
    }
  }

  private void offer(TeamSource source, TeamDocument document, Optional<LastValidFiles> files) {
    CompiledDocument known = checked.getOrDefault(document.id(), newest.get(document.id()));
    CompiledDocument compiled =
        known != null && known.document().equals(document) ? known : compile(document);
    newest.put(document.id(), compiled);
    List<Problem> objections = objections(compiled, files.isPresent());
    if (objections.isEmpty()) {
      CompiledDocument previous = run(compiled);
      rejections.remove(document.id());
      if (previous == null || !previous.document().equals(document)) {
        files.ifPresent(kept -> kept.write(document.id(), document.text()));
      }
    } else {
      reject(compiled, source.describe(document, objections));
    }
  }

  private List<Problem> objections(CompiledDocument document, boolean limited) {
    if (!document.isValid()) {
      return document.errors();
    }
    Optional<CompiledDocument> previous =
        Optional.ofNullable(running.get(document.document().id()));
    if (previous.isPresent() && document.skipsGroupsOf(previous.get())) {
      return document.recovered();
    }
    return inDocument(
        document,
        ledger
            .conflict(document)
            .or(() ->
                limited ? ledger.excess(document, previous, server.scopes()) : Optional.empty()));
  }

  private static List<Problem> inDocument(CompiledDocument compiled, Optional<String> message) {
    return message.map(text -> new Problem(compiled.document().id(), 0, "", text)).stream()
        .toList();
  }

  private @Nullable CompiledDocument run(CompiledDocument document) {
    CompiledDocument previous = running.put(document.document().id(), document);
    if (previous != null) {
      ledger.remove(previous);
    }
    ledger.add(document);
    return previous;
  }

  private void reject(CompiledDocument compiled, List<Problem> errors) {
    TeamDocument document = compiled.document();
    Rejection before = rejections.get(document.id());
    boolean lastValidRuns = running.containsKey(document.id());
    Instant since = before == null ? clock.instant() : before.since();
    rejections.put(
        document.id(), new Rejection(document, errors, since, lastValidRuns, compiled.groups()));
    if (before == null || !before.errors().equals(errors)) {
      LOG.atError()
          .addKeyValue("document", document.id())
          .addKeyValue("lastValidVersionRuns", lastValidRuns)
          .addKeyValue("err", Problems.lines(errors))
          .log("A team's configuration was rejected");
    }
  }
}
