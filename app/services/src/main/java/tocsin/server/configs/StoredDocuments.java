package tocsin.server.configs;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import tocsin.server.teams.TeamConfigs;
import tocsin.server.teams.TeamDocument;
import tocsin.server.teams.TeamSource;

/// Puts the stored documents in force, as the configuration of teams. An on-call configuration
/// names receivers, so it is a part of its tenant's Alertmanager configuration, and rests without
/// one.
public final class StoredDocuments implements TeamSource {
  private final TeamConfigs teams;
  private final ReentrantLock lock = new ReentrantLock();
  private final SortedMap<DocumentKey, TeamDocument> documents = new TreeMap<>();
  private final Map<DocumentKey, String> onCall = new HashMap<>();
  private String label;
  private @Nullable List<TeamDocument> listed;

  private StoredDocuments(TeamConfigs teams) {
    this.teams = teams;
    this.label = teams.scopes().label();
  }

  /// Adds the store as a source. Call this on the store's loop.
  public static void connect(ConfigStore store, TeamConfigs teams) {
    var source = new StoredDocuments(teams);
    store.watch(source::changed);
    teams.add(source);
  }

  /// Whether a document is stored, and not the default tenant's.
  public static boolean isOfTenant(TeamDocument document) {
    return document.owner().isPresent() && document.id().startsWith(Tenant.SCHEME);
  }

  static TeamDocument document(DocumentKey key, Content content, String label) {
    String receivers = key.tenant().equals(Tenant.DEFAULT) ? "" : key.tenant().name() + "/";
    return new TeamDocument(
        key.toString(),
        key.isGroup() ? TeamDocument.Kind.RULE_GROUP : TeamDocument.Kind.ALERTMANAGER,
        key.isGroup() ? key.file() : receivers,
        key.tenant().scope(label),
        true,
        content.text(),
        content.templates(),
        "");
  }

  private void changed(DocumentKey key, Optional<Content> content) {
    lock.lock();
    try {
      if (key.isOnCall()) {
        onCall.compute(
            DocumentKey.alertmanager(key.tenant()),
            (_, _) -> content.map(Content::text).orElse(null));
      } else {
        content.ifPresentOrElse(
            present -> documents.put(key, document(key, present, label)),
            () -> documents.remove(key));
      }
      listed = null;
    } finally {
      lock.unlock();
    }
    teams.changed();
  }

  @Override
  public List<TeamDocument> documents() {
    lock.lock();
    try {
      if (!label.equals(teams.scopes().label())) {
        label = teams.scopes().label();
        documents.replaceAll(
            (key, old) -> document(key, new Content(old.text(), old.templates()), label));
        listed = null;
      }
      if (listed == null) {
        listed =
            documents.entrySet().stream()
                .map(each -> each.getValue().withOnCall(onCall.getOrDefault(each.getKey(), "")))
                .toList();
      }
      return listed;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<Path> lastValidFolder() {
    return Optional.empty();
  }
}
