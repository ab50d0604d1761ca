package tocsin.config.settings;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tocsin.config.PositiveDuration;
import tocsin.config.Wildcards;
import tocsin.config.settings.Storages.Route;
import tocsin.config.settings.Storages.Shards;
import tocsin.config.settings.Storages.Source;
import tocsin.config.settings.Storages.Storage;
import tocsin.config.settings.Storages.Write;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSettings;
import tocsin.http.HttpSettings.Authorization;
import tocsin.http.RequestSigner;
import tocsin.net.WebUrl;
import tocsin.rules.QueryLanguage;
import tocsin.sns.SigV4;
import tocsin.yaml.Diagnostic;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Reads `storages` and `storage`.
final class StoragesReader {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long SAMPLE_LIMIT = 50_000_000;
  private static final long SAMPLES_PER_SEND = 2_000;
  private static final long MAX_PENDING = 1_000_000;
  private static final Shards SHARDS = new Shards(1, 50);
  private static final int MAX_SHARDS = 1_000;
  private static final String API = "/api/v1/";

  private final Path folder;
  private final HttpConfigReader http;

  /// Relative paths are resolved against `folder`.
  StoragesReader(Path folder) {
    this.folder = folder;
    this.http = new HttpConfigReader(folder);
  }

  Storages read(Fields top) {
    Set<String> names = new TreeSet<>(Set.of(Storages.LOCAL));
    var all = new ArrayList<Storage>();
    for (YamlNode item : top.items("storages")) {
      Fields fields = Fields.of(item, top.problems());
      storage(fields, names).ifPresent(all::add);
    }
    Optional<Fields> use = top.fields("storage");
    if (use.isEmpty()) {
      return new Storages(all, Storages.LOCAL, Storages.LOCAL, List.of());
    }
    Fields fields = use.get();
    String api = named(fields, "api", names);
    if (all.stream().anyMatch(each -> each.name().equals(api) && each.language().readsLogs())) {
      fields.problem("api", "the query API cannot read a storage of logs");
    }
    String rules = named(fields, "rules", names);
    var routes = new ArrayList<Route>();
    for (YamlNode item : fields.items("groups")) {
      routes.add(route(Fields.of(item, top.problems()), names));
    }
    fields.done("storage");
    return new Storages(all, api, rules, routes);
  }

  private static String named(Fields fields, String key, Set<String> names) {
    String name = fields.text(key, Storages.LOCAL);
    if (!names.contains(name)) {
      fields.problem(key, "no storage is called \"" + name + "\", only " + names);
    }
    return name;
  }

  private Route route(Fields fields, Set<String> names) {
    Optional<Pattern> file = fields.parsed("file", text -> Wildcards.forFiles(text, folder));
    Optional<Pattern> group = fields.text("group").map(Wildcards::compile);
    if (file.isEmpty() && group.isEmpty()) {
      fields.problem("file", "expected \"file\", \"group\" or both");
    }
    if (!fields.has("storage")) {
      fields.problem("storage", "expected the name of a storage");
    }
    var route = new Route(file, group, named(fields, "storage", names));
    fields.done("groups");
    return route;
  }

  private Optional<Storage> storage(Fields fields, Set<String> names) {
    String name = fields.text("name", "");
    if (!name.matches("[a-zA-Z0-9_-]{1,64}")) {
      fields.problem("name", "expected a name of letters, digits, \"_\" and \"-\"");
    } else if (!names.add(name)) {
      fields.problem("name", "there is another storage called \"" + name + "\"");
    }
    var sources = new ArrayList<Source>();
    fields.fields("query").map(this::query).ifPresent(sources::add);
    fields.fields("read").map(this::reading).ifPresent(sources::add);
    fields
        .text("folder")
        .map(path -> new Source.Folder(folder.resolve(path).normalize()))
        .ifPresent(sources::add);
    if (sources.size() != 1) {
      fields.problem("name", "storage \"" + name + "\": expected one of query, read and folder");
    }
    Optional<Write> write = fields.fields("write").map(this::write);
    boolean multiTenant = fields.bool("multi_tenant").orElse(false);
    if (multiTenant && sources.stream().anyMatch(Source.Folder.class::isInstance)) {
      fields.problem(
          "multi_tenant", new Diagnostic("a folder has no tenants", "use it with query or read"));
    }
    if (multiTenant
        && sources.stream()
            .anyMatch(each ->
                each instanceof Source.Query query && query.language() == QueryLanguage.LOGSQL)) {
      fields.problem(
          "multi_tenant", "VictoriaLogs ignores X-Scope-OrgID, so every team would read all logs");
    }
    fields.done("storages");
    return sources.isEmpty()
        ? Optional.empty()
        : Optional.of(new Storage(name, sources.getFirst(), write, multiTenant));
  }

  private Source query(Fields fields) {
    var query =
        new Source.Query(
            urls(fields, false),
            PositiveDuration.read(fields, "timeout", TIMEOUT),
            acceptsPartial(fields),
            http(fields, false),
            language(fields));
    fields.done("query");
    return query;
  }

  /// `http_config`, and the keys for managed services that Prometheus has beside it.
  private HttpSettings http(Fields fields, boolean writes) {
    HttpSettings settings = http.read(fields, "http_config", HttpSettings.DEFAULT);
    for (String key : List.of("sigv4", "azuread", "google_iam")) {
      Optional<Fields> section = fields.fields(key);
      if (section.isPresent()) {
        if (!(settings.authorization() instanceof Authorization.None)) {
          fields.problem(
              key,
              "expected at most one of sigv4, azuread, google_iam and the credentials"
                  + " of http_config");
        }
        RequestSigner signer =
            switch (key) {
              case "sigv4" -> SigV4.read(section.get());
              case "azuread" -> RequestSigner.azureAd(section.get(), folder, writes);
              default -> RequestSigner.googleIam(section.get(), folder, writes);
            };
        settings = settings.with(new Authorization.Signed(signer));
      }
    }
    return settings;
  }

  private static QueryLanguage language(Fields fields) {
    String name = fields.text("language", "promql");
    Optional<QueryLanguage> language = QueryLanguage.named(name);
    if (language.isEmpty()) {
      fields.problem(
          "language", "expected promql, metricsql, logsql or logql, found \"" + name + "\"");
    }
    return language.orElse(QueryLanguage.PROMQL);
  }

  private static boolean acceptsPartial(Fields fields) {
    String key = "partial_response";
    fields.renamed("partial_answers", key);
    String partial = fields.text(key, "fail");
    if (!partial.equals("fail") && !partial.equals("accept")) {
      fields.problem(key, "expected fail or accept, found \"" + partial + "\"");
    }
    return partial.equals("accept");
  }

  private Source reading(Fields fields) {
    var read =
        new Source.Read(
            urls(fields, true),
            PositiveDuration.read(fields, "timeout", TIMEOUT),
            fields.bool("chunks").orElse(true),
            count(fields, "sample_limit", SAMPLE_LIMIT),
            http(fields, false));
    fields.done("read");
    return read;
  }

  private Write write(Fields fields) {
    Optional<Fields> queue = fields.fields("queue_config");
    long samples = count(fields, "max_samples_per_send", SAMPLES_PER_SEND);
    var write =
        new Write(
            fields.parsed("url", WebUrl::http).orElseGet(() -> missing(fields, "url")),
            PositiveDuration.read(fields, "timeout", TIMEOUT),
            (int)
                queue
                    .map(of -> count(of, "max_samples_per_send", samples))
                    .orElse(samples)
                    .longValue(),
            (int) count(fields, "max_pending", MAX_PENDING),
            queue.map(StoragesReader::shards).orElse(SHARDS),
            http(fields, true));
    if (queue.filter(of -> of.has("max_samples_per_send")).isPresent()) {
      fields.ignored("max_samples_per_send", "queue_config overrides it");
    }
    fields.done("write");
    return write;
  }

  /// Uses Prometheus's keys, except `capacity`: the queue is on disk.
  private static Shards shards(Fields queue) {
    int min = (int) count(queue, "min_shards", SHARDS.min());
    int max = (int) count(queue, "max_shards", Math.max(min, SHARDS.max()));
    if (max < min || max > MAX_SHARDS) {
      queue.problem(
          "max_shards", "expected a number from min_shards, " + min + ", to " + MAX_SHARDS);
    }
    queue.done("queue_config");
    return new Shards(min, max);
  }

  private static long count(Fields fields, String key, long otherwise) {
    long count = fields.integer(key).orElse(otherwise);
    if (count < 1 || count > Integer.MAX_VALUE) {
      fields.problem(key, "expected a number from 1 to " + Integer.MAX_VALUE);
    }
    return count;
  }

  private static URI missing(Fields fields, String key) {
    if (!fields.has(key)) {
      fields.problem(key, "expected \"" + key + "\"");
    }
    return URI.create("http://missing");
  }

  /// Query URLs name a server, whereas remote-read URLs name the endpoint.
  private static List<URI> urls(Fields fields, boolean endpoints) {
    var urls = new ArrayList<URI>();
    for (String text : fields.texts("urls")) {
      try {
        URI url = WebUrl.http(text);
        urls.add(url);
        boolean endpoint = String.valueOf(url.getPath()).contains(API);
        if (endpoint && !endpoints) {
          fields.problem("urls", "expected the address of a server, without " + API);
        }
      } catch (IllegalArgumentException e) {
        fields.problem("urls", String.valueOf(e.getMessage()));
      }
    }
    if (urls.isEmpty()) {
      fields.problem("urls", "expected a list of addresses");
    }
    return urls;
  }
}
