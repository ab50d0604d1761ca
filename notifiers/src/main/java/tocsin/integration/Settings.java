package tocsin.integration;

import tocsin.duration.GoDuration;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Redaction;
import tocsin.http.Secret;
import tocsin.notify.Notifier;
import tocsin.url.WebUrl;
import tocsin.yaml.Fields;

import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads what the settings of all integrations have in common: secrets with their files, URLs,
/// values that fall back to `global`.
public final class Settings {
    private final Fields fields;
    private final Defaults defaults;
    private final List<Secret> secrets = new ArrayList<>();

    /// The settings of one integration.
    public Settings(Fields fields, Defaults defaults) {
        this.fields = fields;
        this.defaults = defaults;
    }

    /// The fields below.
    public Fields fields() {
        return fields;
    }

    /// What `global` gives.
    public Defaults defaults() {
        return defaults;
    }

    /// A text or template.
    public String text(String key, String otherwise) {
        return fields.text(key, otherwise);
    }

    /// A text or template; nothing when it is absent.
    public String text(String key) {
        return fields.text(key, "");
    }

    /// A template, or the default one of this name.
    public String standard(String key, String template) {
        return field(key, template).template();
    }

    /// A text, or that of `global`.
    public String textOrGlobal(String key, String globalKey) {
        return fields.text(key)
                .filter(text -> !text.isEmpty())
                .orElseGet(() -> defaults.text(globalKey));
    }

    /// Yes or no; no when it is absent.
    public boolean flag(String key) {
        return fields.bool(key).orElse(false);
    }

    /// Yes or no, or that of `global`.
    public boolean flagOrGlobal(String key, String globalKey, boolean otherwise) {
        return fields.bool(key)
                .orElseGet(() -> {
                    String text = defaults.text(globalKey);
                    return text.isEmpty() ? otherwise : Boolean.parseBoolean(text);
                });
    }

    /// A number that is not negative; 0 when it is absent.
    public long count(String key) {
        long count = fields.integer(key).orElse(0L);
        if (count < 0) {
            fields.problem(key, "expected 0 (all) or more, found " + count);
            return 0;
        }
        return count;
    }

    /// A duration in Go's notation.
    public Duration duration(String key, Duration otherwise) {
        return fields.parsed(key, GoDuration::parse).orElse(otherwise);
    }

    /// A secret that stands under `key` or in the file of `key`_file.
    public Optional<Secret> secret(String key) {
        Optional<Secret> direct = fields.text(key).filter(t -> !t.isEmpty()).map(Secret::of);
        Optional<Secret> filed =
                fields.text(key + "_file")
                        .filter(name -> !name.isEmpty())
                        .map(defaults::file)
                        .map(Secret::in);
        if (direct.isPresent() && filed.isPresent()) {
            fields.problem(key, "at most one of " + key + " & " + key + "_file must be configured");
        }
        return kept(direct.or(() -> filed));
    }

    /// Remembers what nobody may be told.
    private Optional<Secret> kept(Optional<Secret> secret) {
        secret.ifPresent(secrets::add);
        return secret;
    }

    /// A secret of `global`.
    public Optional<Secret> globalSecret(String globalKey) {
        return kept(defaults.secret(globalKey));
    }

    /// A secret, or that of `global`.
    public Optional<Secret> secretOrGlobal(String key, String globalKey) {
        return secret(key).or(() -> globalSecret(globalKey));
    }

    /// A secret, or that of `global`; `missing` is the problem when there is none.
    public Secret requiredSecret(String key, String globalKey, String missing) {
        return secretOrGlobal(key, globalKey)
                .orElseGet(() -> {
                    missing(missing);
                    return Secret.of("");
                });
    }

    /// A secret that must be a URL where it stands in the configuration.
    public Optional<Secret> secretUrl(String key) {
        fields.text(key)
                .filter(text -> !text.isEmpty() && !text.equals("<secret>"))
                .flatMap(WebUrl::problem)
                .ifPresent(problem -> fields.problem(key, problem));
        return secret(key);
    }

    /// One of `key` and `key`_file, which must be given.
    public Secret requiredSecretUrl(String key) {
        return secretUrl(key)
                .orElseGet(() -> {
                    missing("one of " + key + " or " + key + "_file must be configured");
                    return Secret.of("");
                });
    }

    /// A URL, or that of `global`, or `otherwise`; `missing` is the problem when there is none.
    public URI url(String key, String globalKey, String otherwise, String missing) {
        String text =
                fields.text(key)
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

    /// The same, with a slash at the end of its path.
    public static URI folder(URI url) {
        return url.toString().endsWith("/") ? url : URI.create(url + "/");
    }

    /// Something that must be given is not.
    public void missing(String message) {
        fields.problems().add(fields.node(), message);
    }

    /// A text that must be given; `message` is the problem when it is not.
    public String required(String key, String message) {
        String text = fields.text(key, "");
        if (text.isEmpty()) {
            missing(message);
        }
        return text;
    }

    /// `http_config`, or the whole of that of `global`.
    public HttpSettings http() {
        HttpSettings http =
                new HttpConfigReader(defaults.folder())
                        .read(fields, "http_config", defaults.http());
        secrets.addAll(http.secrets());
        return http;
    }

    /// The notifier that makes these attempts. Whatever it says, it names no secret that was asked
    /// for here.
    public Notifier notifier(HttpNotifier.Attempt attempt) {
        return discreet(new HttpNotifier(defaults.wording(), attempt));
    }

    /// The same notifier, which names no secret that was asked for here.
    public Notifier discreet(Notifier notifier) {
        return build((notification, _) -> notifier.send(notification));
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

    /// A sender by `http_config`.
    public HttpSender sender() {
        return defaults.sender(http());
    }

    /// The end of reading: what nobody asked for is unknown.
    public void done(String kind) {
        fields.done(kind + "_config");
    }
}
