package tocsin.integration;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import tocsin.duration.GoDuration;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Redaction;
import tocsin.http.Secret;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;

/// Reads the kinds of setting that integrations share: secrets, URLs, templates and values that
/// default to `global`.
public final class Settings {
  private final Fields fields;
  private final Defaults defaults;
  private final List<Secret> secrets = new ArrayList<>();

  /// Creates a reader for one integration.
  public Settings(Fields fields, Defaults defaults) {
    this.fields = fields;
    this.defaults = defaults;
  }

  /// The underlying YAML fields.
  public Fields fields() {
    return fields;
  }

  /// The global defaults.
  public Defaults defaults() {
    return defaults;
  }

  /// Reads a string with a default.
  public String text(String key, String otherwise) {
    return fields.text(key, otherwise);
  }

  /// Reads a string; empty if absent.
  public String text(String key) {
    return fields.text(key, "");
  }

  /// Reads a template that defaults to invoking the named one.
  public String standard(String key, String template) {
    return field(key, template).template();
  }

  /// Reads a string that defaults to a global setting.
  public String textOrGlobal(String key, String globalKey) {
    return fields
        .text(key)
        .filter(text -> !text.isEmpty())
        .orElseGet(() -> defaults.text(globalKey));
  }

  /// Reads a boolean; false if absent.
  public boolean flag(String key) {
    return fields.bool(key).orElse(false);
  }

  /// Reads a boolean that defaults to a global setting.
  public boolean flagOrGlobal(String key, String globalKey, boolean otherwise) {
    return fields
        .bool(key)
        .orElseGet(() -> {
          String text = defaults.text(globalKey);
          return text.isEmpty() ? otherwise : Boolean.parseBoolean(text);
        });
  }

  /// Reads a non-negative integer; 0 if absent.
  public long count(String key) {
    long count = fields.integer(key).orElse(0L);
    if (count < 0) {
      fields.problem(key, "expected 0 (all) or more, found " + count);
      return 0;
    }
    return count;
  }

  /// Reads a duration in Go's syntax.
  public Duration duration(String key, Duration otherwise) {
    return fields.parsed(key, GoDuration::parse).orElse(otherwise);
  }

  /// Reads a secret from `key` or `key_file`.
  public Optional<Secret> secret(String key) {
    Optional<Secret> direct = fields.text(key).filter(t -> !t.isEmpty()).map(Secret::of);
    Optional<Secret> filed =
        fields
            .text(key + "_file")
            .filter(name -> !name.isEmpty())
            .map(defaults::file)
            .map(Secret::in);
    if (direct.isPresent() && filed.isPresent()) {
      fields.problem(key, "at most one of " + key + " & " + key + "_file must be configured");
    }
    return redacted(direct.or(() -> filed));
  }

  /// Registers a secret for redaction.
  private Optional<Secret> redacted(Optional<Secret> secret) {
    secret.ifPresent(secrets::add);
    return secret;
  }

  /// Reads a secret from `global`.
  public Optional<Secret> globalSecret(String globalKey) {
    return redacted(defaults.secret(globalKey));
  }

  /// Reads a secret that defaults to a global setting.
  public Optional<Secret> secretOrGlobal(String key, String globalKey) {
    return secret(key).or(() -> globalSecret(globalKey));
  }

  /// Like [#secretOrGlobal], but reports the error `missing` if neither is set.
  public Secret requiredSecret(String key, String globalKey, String missing) {
    return secretOrGlobal(key, globalKey)
        .orElseGet(() -> {
          missing(missing);
          return Secret.of("");
        });
  }

  /// Reads a secret, and validates it as a URL if it is inline.
  public Optional<Secret> secretUrl(String key) {
    fields
        .text(key)
        .filter(text -> !text.isEmpty() && !text.equals("<secret>"))
        .flatMap(WebUrl::problem)
        .ifPresent(problem -> fields.problem(key, problem));
    return secret(key);
  }

  /// Like [#secretUrl], but reports an error if it is absent.
  public Secret requiredSecretUrl(String key) {
    return secretUrl(key)
        .orElseGet(() -> {
          missing("one of " + key + " or " + key + "_file must be configured");
          return Secret.of("");
        });
  }

  /// Reads a URL that defaults to a global setting and then to `otherwise`. Reports the error
  /// `missing` if all are empty.
  public URI url(String key, String globalKey, String otherwise, String missing) {
    String text =
        fields
            .text(key)
            .filter(found -> !found.isEmpty())
            .orElseGet(() -> defaults.text(globalKey));
    if (text.isEmpty()) {
      text = otherwise;
    }
    if (text.isEmpty()) {
      missing(missing);
      return URI.create("http://missing");
    }
    try {
      return WebUrl.http(text);
    } catch (IllegalArgumentException e) {
      fields.problem(key, String.valueOf(e.getMessage()));
      return URI.create("http://missing");
    }
  }

  /// Adds a trailing slash if there is none.
  public static URI folder(URI url) {
    return url.toString().endsWith("/") ? url : URI.create(url + "/");
  }

  /// Reports a missing setting.
  public void missing(String message) {
    fields.problems().add(fields.node(), message);
  }

  /// Reads a string, and reports `message` if it is empty.
  public String required(String key, String message) {
    String text = fields.text(key, "");
    if (text.isEmpty()) {
      missing(message);
    }
    return text;
  }

  /// Reads `http_config`, which replaces the global one as a whole.
  public HttpSettings http() {
    HttpSettings http =
        new HttpConfigReader(defaults.folder()).read(fields, "http_config", defaults.http());
    secrets.addAll(http.secrets());
    return http;
  }

  /// Creates the notifier for a provider. It redacts every secret that was read so far.
  public ProviderNotifier build(Provider provider) {
    return new ProviderNotifier(provider, defaults, new Redaction(secrets));
  }

  /// Reads a field whose default is the named template.
  public MessageField field(String key, String defaultName) {
    return fieldOr(key, MessageField.invoking(defaultName));
  }

  /// Reads a field whose default is the given template text.
  public MessageField fieldOr(String key, String fallback) {
    return new MessageField(key, fields.text(key, fallback), fallback);
  }

  /// Creates a sender from `http_config`.
  public HttpSender sender() {
    return defaults.sender(http());
  }

  /// Reports all unread keys as unknown.
  public void done(String kind) {
    fields.done(kind + "_config");
  }
}
