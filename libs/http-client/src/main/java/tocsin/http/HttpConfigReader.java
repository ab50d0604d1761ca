package tocsin.http;

import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import tocsin.http.HttpSettings.Authorization;
import tocsin.http.HttpSettings.Proxy;
import tocsin.net.WebUrl;
import tocsin.yaml.Fields;
import tocsin.yaml.YamlNode;

/// Reads `http_config`.
public final class HttpConfigReader {
  private static final Set<String> RESERVED =
      Set.of(
          "authorization",
          "host",
          "content-encoding",
          "content-length",
          "content-type",
          "user-agent",
          "connection",
          "keep-alive",
          "proxy-authenticate",
          "proxy-authorization",
          "www-authenticate",
          "accept-encoding",
          "x-prometheus-remote-write-version",
          "x-prometheus-remote-read-version",
          "x-prometheus-scrape-timeout-seconds",
          "x-amz-date",
          "x-amz-security-token",
          "x-amz-content-sha256");

  private final Path folder;
  private final boolean allowsBasicType;

  /// Creates a reader that resolves relative paths against `folder`.
  public HttpConfigReader(Path folder) {
    this(folder, false);
  }

  private HttpConfigReader(Path folder, boolean allowsBasicType) {
    this.folder = folder;
    this.allowsBasicType = allowsBasicType;
  }

  /// A reader for `--http.config.file`, which also accepts `authorization.type: Basic`.
  public static HttpConfigReader forCommandLine(Path folder) {
    return new HttpConfigReader(folder, true);
  }

  /// Whether `http_headers` may not set this header.
  public static boolean isReserved(String header) {
    return RESERVED.contains(header.toLowerCase(Locale.ROOT));
  }

  /// Reads the section `key`, or returns `otherwise` if it is absent.
  public HttpSettings read(Fields owner, String key, HttpSettings otherwise) {
    return owner.fields(key).map(this::read).orElse(otherwise);
  }

  /// Reads a mapping that holds only these settings.
  public HttpSettings read(Fields fields) {
    HttpSettings settings = amongOthers(fields);
    fields.done("http_config");
    return settings;
  }

  /// Reads these settings from a mapping that also has other keys.
  public HttpSettings amongOthers(Fields fields) {
    return new HttpSettings(
        authorization(fields),
        new TlsReader(folder::resolve).read(fields, "tls_config", Tls.DEFAULT),
        fields.bool("follow_redirects").orElse(true),
        fields.bool("enable_http2").orElse(true),
        proxy(fields),
        headers(fields));
  }

  /// Reads an OAuth 2 section whose tokens are for another protocol. It also accepts
  /// `refresh_token`.
  public Optional<OAuth2Tokens> tokens(Fields owner, String key, Network network) {
    try {
      return owner
          .fields(key)
          .map(fields -> new OAuth2Reader(this, folder).readTokens(fields, network));
    } catch (IllegalArgumentException e) {
      owner.problem(key, String.valueOf(e.getMessage()));
      return Optional.empty();
    }
  }

  private Authorization authorization(Fields fields) {
    Optional<Authorization> bearer =
        secret(fields, "bearer_token").map(secret -> new Authorization.Token("Bearer", secret));
    Optional<Authorization> basic = fields.fields("basic_auth").map(this::basic);
    Optional<Authorization> token = fields.fields("authorization").map(this::token);
    Optional<Authorization> oauth2 =
        fields
            .fields("oauth2")
            .map(each -> new OAuth2Reader(this, folder).read(each))
            .map(Authorization.OAuth2::new);
    var found = new ArrayList<Authorization>();
    basic.ifPresent(found::add);
    token.ifPresent(found::add);
    oauth2.ifPresent(found::add);
    if (found.size() > 1) {
      fields.problem(
          "oauth2", "at most one of basic_auth, oauth2 & authorization must be configured");
    }
    if (bearer.isPresent() && token.isPresent()) {
      fields.problem(
          "authorization", "authorization is not compatible with bearer_token & bearer_token_file");
    } else if (bearer.isPresent() && !found.isEmpty()) {
      fields.problem(
          "bearer_token",
          "at most one of basic_auth, oauth2, bearer_token & bearer_token_file must be"
              + " configured");
    }
    bearer.ifPresent(found::add);
    return found.isEmpty() ? new Authorization.None() : found.getFirst();
  }

  private Authorization basic(Fields fields) {
    var basic =
        new Authorization.Basic(
            secret(fields, "username").orElse(Secret.of("")),
            secret(fields, "password").orElse(Secret.of("")));
    fields.done("basic_auth");
    return basic;
  }

  private Authorization token(Fields fields) {
    String type =
        fields.text("type").map(String::strip).filter(text -> !text.isEmpty()).orElse("Bearer");
    if (!allowsBasicType && type.toLowerCase(Locale.ROOT).equals("basic")) {
      fields.problem(
          "type", "authorization type cannot be set to \"basic\", use \"basic_auth\" instead");
    }
    var token = new Authorization.Token(type, secret(fields, "credentials").orElse(Secret.of("")));
    fields.done("authorization");
    return token;
  }

  /// Reads a secret from `key` or `key_file`.
  public Optional<Secret> secret(Fields fields, String key) {
    Optional<Secret> direct = fields.text(key).filter(t -> !t.isEmpty()).map(Secret::of);
    Optional<Secret> filed =
        fields
            .text(key + "_file")
            .filter(t -> !t.isEmpty())
            .map(name -> Secret.in(folder.resolve(name)));
    if (fields.node(key + "_ref").isPresent()) {
      fields.problem(key + "_ref", "cannot use secret ref without manager");
    }
    if (direct.isPresent() && filed.isPresent()) {
      fields.problem(key, "at most one of " + key + " & " + key + "_file must be configured");
    }
    return direct.or(() -> filed);
  }

  /// Reads the proxy settings from a mapping that also has other keys.
  Proxy proxy(Fields fields) {
    Optional<URI> url =
        fields
            .parsed("proxy_url", HttpConfigReader::proxyUrl)
            .filter(found -> !found.toString().isEmpty());
    Optional<String> exceptions = fields.text("no_proxy").filter(text -> !text.isEmpty());
    boolean fromEnvironment = fields.bool("proxy_from_environment").orElse(false);
    Map<String, List<Secret>> connect = new LinkedHashMap<>();
    fields
        .fields("proxy_connect_header")
        .ifPresent(names ->
            names
                .keys()
                .forEach(name ->
                    connect.put(name, names.texts(name).stream().map(Secret::of).toList())));
    if (fromEnvironment && url.isPresent()) {
      fields.problem(
          "proxy_from_environment",
          "if proxy_from_environment is configured, proxy_url must not be configured");
    }
    if (fromEnvironment && exceptions.isPresent()) {
      fields.problem(
          "proxy_from_environment",
          "if proxy_from_environment is configured, no_proxy must not be configured");
    }
    if (exceptions.isPresent() && url.isEmpty() && !fromEnvironment) {
      fields.problem("no_proxy", "if no_proxy is configured, proxy_url must also be configured");
    }
    if (!connect.isEmpty() && url.isEmpty() && !fromEnvironment) {
      fields.problem(
          "proxy_connect_header",
          "if proxy_connect_header is configured, proxy_url or proxy_from_environment"
              + " must also be configured");
    }
    return new Proxy(url, exceptions, fromEnvironment, connect);
  }

  private static URI proxyUrl(String text) {
    if (text.isEmpty()) {
      return URI.create("");
    }
    URI url = WebUrl.parse(text);
    Set<String> schemes = Set.of("http", "https", "socks5", "socks5h");
    if (url.getScheme() == null
        || !schemes.contains(url.getScheme())
        || WebUrl.host(url).isEmpty()) {
      throw new IllegalArgumentException(
          "expected the URL of a proxy, with a scheme of " + schemes + " and a host");
    }
    return url;
  }

  private Map<String, List<Secret>> headers(Fields fields) {
    Map<String, List<Secret>> headers = new LinkedHashMap<>();
    Optional<Fields> names = fields.fields("http_headers");
    for (String name : names.map(Fields::keys).orElse(Set.of())) {
      Fields all = names.orElseThrow();
      Optional<YamlNode> node = all.node(name);
      if (isReserved(name)) {
        all.problem(name, "setting header \"" + name + "\" is not allowed");
      } else if (!name.matches("[!#$%&'*+.^_`|~0-9A-Za-z-]+")) {
        all.problem(name, "expected the name of a header, found \"" + name + "\"");
      }
      node.map(found -> Fields.of(found, all.problems()))
          .ifPresent(header -> headers.put(name, values(header)));
    }
    return headers;
  }

  private List<Secret> values(Fields header) {
    var values = new ArrayList<Secret>();
    header.texts("values").forEach(text -> values.add(Secret.of(text)));
    header.texts("secrets").forEach(text -> values.add(Secret.of(text)));
    header.texts("files").forEach(name -> values.add(Secret.in(folder.resolve(name))));
    header.done("http_headers");
    return values;
  }
}
