package tocsin.server.configs;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Comparator;
import java.util.Optional;
import tocsin.labels.Quoting;
import tocsin.rules.RuleGroupSpec;

/// Names a stored rule group or, without a namespace, a tenant's Alertmanager or on-call
/// configuration.
public record DocumentKey(Tenant tenant, String namespace, String group)
    implements Comparable<DocumentKey> {
  private static final int MAX_NAME_BYTES = 512;
  private static final String ON_CALL = "on_call";
  private static final Comparator<DocumentKey> ORDER =
      Comparator.comparing((DocumentKey key) -> key.tenant().name())
          .thenComparing(DocumentKey::namespace)
          .thenComparing(DocumentKey::group);

  /// The key of a tenant's Alertmanager configuration. It precedes the tenant's other keys.
  public static DocumentKey alertmanager(Tenant tenant) {
    return new DocumentKey(tenant, "", "");
  }

  /// The key of the sections `on_call` and `outbox` for a tenant's Alertmanager configuration.
  public static DocumentKey onCall(Tenant tenant) {
    return new DocumentKey(tenant, "", ON_CALL);
  }

  /// The key of a rule group.
  ///
  /// @throws ConfigException if a name is invalid
  public static DocumentKey group(Tenant tenant, String namespace, String group) {
    return new DocumentKey(tenant, checked("namespace", namespace), checked("group name", group));
  }

  /// The key of a running group; empty if it is not a stored one.
  static Optional<DocumentKey> of(RuleGroupSpec group) {
    String file = group.file();
    int slash = file.indexOf('/', Tenant.SCHEME.length());
    return file.startsWith(Tenant.SCHEME) && slash >= 0
        ? Optional.of(
            new DocumentKey(
                new Tenant(file.substring(Tenant.SCHEME.length(), slash)),
                file.substring(slash + 1),
                group.name()))
        : Optional.empty();
  }

  /// Returns a name that can be a segment of a URL, and that clients can use as a file name.
  static String checked(String what, String name) {
    if (name.isEmpty() || name.getBytes(UTF_8).length > MAX_NAME_BYTES) {
      throw ConfigException.invalid(
          "the %s must have 1 to %d bytes".formatted(what, MAX_NAME_BYTES));
    }
    if (name.codePoints()
        .anyMatch(c -> Character.isISOControl(c) || Character.getType(c) == Character.SURROGATE)) {
      throw ConfigException.invalid("the " + what + " must not contain control characters");
    }
    if (name.startsWith("/") || name.equals(".") || ("/" + name + "/").contains("/../")) {
      throw ConfigException.invalid(
          "invalid %s %s: it must not begin with a slash, be \".\" or have \"..\" as a part"
              .formatted(what, Quoting.quote(name)));
    }
    return name;
  }

  public boolean isGroup() {
    return !namespace.isEmpty();
  }

  public boolean isOnCall() {
    return !isGroup() && group.equals(ON_CALL);
  }

  /// The `file` of a running group.
  public String file() {
    return tenant.filePrefix() + namespace;
  }

  /// The key of a loaded group, if it is a stored one.
  public static Optional<DocumentKey> ofLoaded(String file, String group) {
    if (!file.startsWith(Tenant.SCHEME)) {
      return Optional.empty();
    }
    String[] parts = file.substring(Tenant.SCHEME.length()).split("/", 2);
    return parts.length < 2
        ? Optional.empty()
        : Optional.of(new DocumentKey(new Tenant(parts[0]), parts[1], group));
  }

  /// A unique name for messages.
  @Override
  public String toString() {
    if (isGroup()) {
      return tenant.filePrefix() + escaped(namespace) + "/" + escaped(group);
    }
    return tenant.filePrefix() + (isOnCall() ? ON_CALL : "alertmanager_config");
  }

  private static String escaped(String name) {
    return name.replace("%", "%25").replace("/", "%2F");
  }

  @Override
  public int compareTo(DocumentKey other) {
    return ORDER.compare(this, other);
  }
}
