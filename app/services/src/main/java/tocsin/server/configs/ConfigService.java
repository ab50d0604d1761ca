package tocsin.server.configs;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tocsin.config.rules.RuleVariables;
import tocsin.labels.Scope;
import tocsin.rules.RuleGroupSpec;
import tocsin.server.teams.CompiledDocument;
import tocsin.server.teams.Rejection;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.yaml.Problems;
import tocsin.yaml.Problems.Problem;

/// Reads and changes stored configuration, for the APIs and the console. Nothing is stored that
/// could not be put in force. Methods block, and throw [ConfigException] if they refuse.
public final class ConfigService {
  /// Clients search for this text.
  public static final String NO_GROUP = "group does not exist";

  private static final int MAX_AUTHOR = 200;
  private static final Duration BUSY_AFTER = Duration.ofSeconds(30);

  private final ConfigStore store;
  private final TeamConfigs teams;

  /// Whether this member has received the state of its peers.
  private final BooleanSupplier isSettled;

  private final ReentrantLock writing = new ReentrantLock(true);

  private volatile RefusalListener refusals = (_, _, _, _) -> {};

  /// Learns of an uploaded rule group that was refused.
  public interface RefusalListener {
    /// Reports one refusal.
    ///
    /// @param file the `file` that the group would have had
    void refused(String file, Optional<Scope> scope, String text, String reason);
  }

  /// Who writes, and on what condition.
  ///
  /// @param base the [History#version] that must still be current; empty to overwrite any
  /// @param mayRead whether the author may read the series of some tenants
  public record Edit(String author, Optional<String> base, Predicate<Scope> mayRead) {
    /// An edit by someone who cannot name source tenants.
    public Edit(String author, Optional<String> base) {
      this(author, base, _ -> false);
    }

    /// This edit on another condition.
    public Edit basedOn(Optional<String> version) {
      return new Edit(author, version, mayRead);
    }

    /// An edit that overwrites whatever is stored.
    public static Edit by(String author) {
      return new Edit(author, Optional.empty());
    }
  }

  public ConfigService(ConfigStore store, TeamConfigs teams, BooleanSupplier isSettled) {
    this.store = store;
    this.teams = teams;
    this.isSettled = isSettled;
  }

  /// The label whose values name tenants.
  public String label() {
    return teams.scopes().label();
  }

  /// The tenant that a request acts for, as in [Tenant#of].
  public Tenant tenant(Optional<Scope> scope, String asked) {
    return scope.isEmpty() && namesDefaultTenant(asked)
        ? Tenant.DEFAULT
        : Tenant.of(scope, label(), asked);
  }

  /// Whether a caller without a scope means the default tenant by a name. A real tenant called
  /// `fake` keeps that name.
  public boolean namesDefaultTenant(String name) {
    return name.equals(Tenant.ANONYMOUS)
        || (name.equals(Tenant.FAKE.name())
            && !store.hasDocuments(Tenant.FAKE)
            && !teams.scopes().teams().containsKey(name));
  }

  /// The tenants to offer to a caller: those of the scope, or else all that have documents.
  public List<Tenant> tenants(Optional<Scope> scope) {
    Stream<Tenant> all =
        scope
            .map(own ->
                own.label().equals(label())
                    ? own.values().stream().map(Tenant::new)
                    : Stream.<Tenant>empty())
            .orElseGet(() -> Stream.concat(Stream.of(Tenant.DEFAULT), store.tenants().stream()));
    return all.distinct().sorted(Comparator.comparing(Tenant::name)).toList();
  }

  /// The versions of a document; none if it was never stored.
  public History history(DocumentKey key) {
    requireSettled();
    return store.history(key);
  }

  /// A tenant's rule groups, with those that were deleted and still have versions.
  public SortedMap<DocumentKey, History> groups(Tenant tenant) {
    requireSettled();
    var groups = new TreeMap<DocumentKey, History>();
    store
        .histories(tenant)
        .filter(each -> each.getKey().isGroup())
        .forEach(each -> groups.put(each.getKey(), each.getValue()));
    return groups;
  }

  /// Why a stored document is not in force; empty if it is.
  public Optional<String> rejection(DocumentKey key) {
    return teams.inForce().rejections().stream()
        .filter(each -> each.id().equals(key.toString()))
        .map(Rejection::reason)
        .findFirst();
  }

  /// An Alertmanager configuration and its on-call configuration are valid only together.
  private TeamDocument document(DocumentKey key, Content content) {
    if (key.isGroup()) {
      return StoredDocuments.document(key, content, label());
    }
    if (!key.isOnCall()) {
      return StoredDocuments.document(key, content, label())
          .withOnCall(
              store
                  .history(DocumentKey.onCall(key.tenant()))
                  .content()
                  .map(Content::text)
                  .orElse(""));
    }
    if (key.tenant().equals(Tenant.DEFAULT)) {
      throw ConfigException.invalid(
          "name a tenant in " + Tenant.HEADER + "; the server's own on_call belongs in tocsin.yml");
    }
    if (content.text().isBlank()) {
      throw ConfigException.invalid("the document is empty");
    }
    DocumentKey routing = DocumentKey.alertmanager(key.tenant());
    Content receivers =
        history(routing)
            .content()
            .orElseThrow(() ->
                ConfigException.invalid(
                    "upload the tenant's Alertmanager configuration first,"
                        + " because it has the receivers"));
    return StoredDocuments.document(routing, receivers, label()).withOnCall(content.text());
  }

  /// Parses a document, and stores nothing.
  public CompiledDocument compile(DocumentKey key, Content content) {
    Upload.checkSize(content.bytes());
    CompiledDocument compiled = teams.compile(document(key, content));
    if (!compiled.isValid()) {
      throw ConfigException.invalid(Problems.lines(compiled.errors()));
    }
    // A gateway with one credential for all tenants must not let each read the others.
    for (RuleGroupSpec group : compiled.groups()) {
      if (group.sourceTenants().isPresent() && !teams.allowsSourceTenants(group.scope())) {
        throw new ConfigException(
            ConfigException.Kind.FORBIDDEN,
            "source_tenants: this tenant is not in scopes.allow.source_tenants");
      }
    }
    return compiled;
  }

  /// Refuses a group whose source tenants someone may not read.
  public static void checkSources(RuleGroupSpec group, Predicate<Scope> mayRead) {
    group
        .sourceTenants()
        .filter(mayRead.negate())
        .ifPresent(sources -> {
          throw new ConfigException(
              ConfigException.Kind.FORBIDDEN,
              "source_tenants: this needs the role viewer for " + sources);
        });
  }

  /// Creates or replaces a document.
  ///
  /// @param key for a rule group, the one from [Upload#groupKey]
  public Change put(DocumentKey key, Content content, Edit edit) throws InterruptedException {
    CompiledDocument compiled = compile(key, content);
    for (RuleGroupSpec group : compiled.groups()) {
      checkSources(group, edit.mayRead());
    }
    return write(
        Optional.of(content),
        edit,
        () -> {
          List<Problem> objections = teams.check(compiled);
          if (!objections.isEmpty()) {
            throw ConfigException.invalid(Problems.lines(objections));
          }
          return List.of(key);
        });
  }

  /// Creates or replaces the rule group in a client's text, and reports a refusal to the listener.
  public Change upload(Tenant tenant, String namespace, String text, Edit edit)
      throws InterruptedException {
    try {
      return put(Upload.groupKey(tenant, namespace, text), Content.of(text), edit);
    } catch (ConfigException e) {
      if (e.kind() == ConfigException.Kind.INVALID) {
        refusals.refused(tenant.filePrefix() + namespace, tenant.scope(label()), text, e.reason());
      }
      throw e;
    }
  }

  /// What the author of a valid upload should know.
  public Optional<String> warning(Tenant tenant, String namespace, String text) {
    if (!RuleVariables.occurIn(text)) {
      return Optional.empty();
    }
    DocumentKey key = Upload.groupKey(tenant, namespace, text);
    return RuleVariables.unexpanded(teams.compile(document(key, Content.of(text))).groups());
  }

  /// Sets who learns of refused uploads.
  public void onRefusal(RefusalListener listener) {
    refusals = listener;
  }

  /// Names the newest change to a group; empty if it is not a stored one.
  public Optional<String> lastChange(RuleGroupSpec group) {
    return DocumentKey.of(group)
        .flatMap(key ->
            store
                .history(key)
                .newest()
                .map(change ->
                    "%s %s (version %s%s)"
                        .formatted(
                            change.content().isEmpty() ? "the deletion of" : "an upload of",
                            key,
                            change.id(),
                            change.author().isEmpty() ? "" : ", by " + change.author())));
  }

  /// Deletes a document. A rule group must exist.
  public Change delete(DocumentKey key, Edit edit) throws InterruptedException {
    return write(
        Optional.empty(),
        edit,
        () -> {
          if (key.isGroup() && store.history(key).content().isEmpty()) {
            throw ConfigException.notFound(NO_GROUP);
          }
          return List.of(key);
        });
  }

  /// Deletes all groups of a namespace.
  public void deleteNamespace(Tenant tenant, String namespace, String author)
      throws InterruptedException {
    write(
        Optional.empty(),
        Edit.by(author),
        () -> {
          List<DocumentKey> keys =
              store
                  .histories(tenant)
                  .filter(each -> each.getValue().content().isPresent())
                  .map(Map.Entry::getKey)
                  .filter(key -> key.isGroup() && key.namespace().equals(namespace))
                  .toList();
          if (keys.isEmpty()) {
            throw ConfigException.notFound("group namespace does not exist");
          }
          return keys;
        });
  }

  /// Stores an earlier version again, as a new one.
  public Change rollBack(DocumentKey key, String version, Edit edit) throws InterruptedException {
    Optional<Content> content = history(key).find(version).content();
    return content.isPresent()
        ? put(key, content.get(), edit)
        : write(content, edit, () -> List.of(key));
  }

  /// @param targets checks the write while no other can start, and returns what it changes
  private Change write(Optional<Content> content, Edit edit, Supplier<List<DocumentKey>> targets)
      throws InterruptedException {
    requireSettled();
    String author =
        edit.author()
            .codePoints()
            .limit(MAX_AUTHOR)
            .mapToObj(Character::toString)
            .collect(Collectors.joining());
    if (!writing.tryLock(BUSY_AFTER.toMillis(), TimeUnit.MILLISECONDS)) {
      throw ConfigException.unavailable(
          "earlier writes are still waiting for the disk; try again later");
    }
    ConfigStore.Write write;
    try {
      write = store.write(targets.get(), content, author, edit.base());
      // Not interruptible: the next write must not be checked before this one is decided.
      write.applied().handle((_, _) -> true).join();
    } finally {
      writing.unlock();
    }
    try {
      return write.acknowledged().get();
    } catch (ExecutionException e) {
      throw e.getCause() instanceof ConfigException refused
          ? refused
          : new IllegalStateException(e);
    }
  }

  /// A member that lacks its peers' state would tell a client that its groups are gone.
  private void requireSettled() {
    if (!isSettled.getAsBoolean()) {
      throw ConfigException.unavailable(
          "this member is still joining the cluster; try again later");
    }
  }
}
