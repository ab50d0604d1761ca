package tocsin.server.teams;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tocsin.labels.Scope;

/// One piece of a team's configuration. It is accepted or rejected whole, and by itself.
///
/// @param id unique, and the name in messages
/// @param name the `file` of its rule groups, or the prefix of its receivers and time intervals
/// @param owner the one team whose limits apply and who sees its errors; empty for none
/// @param confined whether it reads and routes only what is in the owner's scope
/// @param templates by name, for [Kind#ALERTMANAGER]
/// @param error why its source could not produce the text; empty if it could
/// @param onCall the sections `on_call` and `outbox` for [Kind#ALERTMANAGER]; empty for none
public record TeamDocument(
    String id,
    Kind kind,
    String name,
    Optional<Scope> owner,
    boolean confined,
    String text,
    Map<String, String> templates,
    String error,
    String onCall) {
  /// The format of the text.
  public enum Kind {
    /// A rule file.
    RULE_FILE,
    /// One rule group, without the `groups` list.
    RULE_GROUP,
    /// `route`, `receivers`, `inhibit_rules` and time intervals, which inherit from the server's
    /// configuration.
    ROUTES,
    /// Like [#ROUTES], but with a root route. It replaces the server's routing.
    ROOT_ROUTES,

    /// A whole `alertmanager.yml`. Without a scope, it replaces the server's routing.
    ALERTMANAGER
  }

  /// Copies the templates.
  public TeamDocument {
    templates = Map.copyOf(templates);
  }

  /// A document without separate sections `on_call` and `outbox`.
  public TeamDocument(
      String id,
      Kind kind,
      String name,
      Optional<Scope> owner,
      boolean confined,
      String text,
      Map<String, String> templates,
      String error) {
    this(id, kind, name, owner, confined, text, templates, error, "");
  }

  /// This document with other sections `on_call` and `outbox`.
  public TeamDocument withOnCall(String other) {
    return new TeamDocument(id, kind, name, owner, confined, text, templates, error, other);
  }

  /// A text without templates, confined to its owner if it has one.
  public static TeamDocument of(
      String id, Kind kind, String name, Optional<Scope> owner, String text) {
    return new TeamDocument(id, kind, name, owner, true, text, Map.of(), "");
  }

  /// This document with another text, and without an error.
  TeamDocument withText(String other) {
    return new TeamDocument(id, kind, name, owner, confined, other, templates, "", onCall);
  }

  /// What it may read and route; empty for everything.
  public Optional<Scope> scope() {
    return confined ? owner : Optional.empty();
  }

  /// The size of all its texts.
  public long bytes() {
    return Stream.concat(Stream.of(text, onCall), templates.values().stream())
        .mapToLong(each -> each.getBytes(StandardCharsets.UTF_8).length)
        .sum();
  }

  /// Leaves out the text, which can hold secrets.
  @Override
  public String toString() {
    return id;
  }
}
