package tocsin.config.web;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import tocsin.config.variables.Variables;
import tocsin.config.web.WebConfig.ClientAuth;
import tocsin.config.web.WebConfig.RateLimit;
import tocsin.config.web.WebConfig.Tls;
import tocsin.duration.GoDuration;
import tocsin.files.TextFiles;
import tocsin.http.Pem;
import tocsin.labels.Scope;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlNode;
import tocsin.yaml.YamlReader;

/// Reads the web configuration and reports all its errors together.
public final class WebConfigFile {
  /// The configurable headers and their allowed values. An empty set allows any value.
  private static final Map<String, Set<String>> HEADERS =
      Map.of(
          "Strict-Transport-Security", Set.of(),
          "X-Content-Type-Options", Set.of("nosniff"),
          "X-Frame-Options", Set.of("deny", "sameorigin"),
          "X-XSS-Protection", Set.of(),
          "Content-Security-Policy", Set.of());

  private static final Pattern BCRYPT =
      Pattern.compile("\\$2[abxy]\\$(0[4-9]|[12]\\d|3[01])\\$[./A-Za-z0-9]{53}");
  private static final int MAX_USERS = 10_000;

  /// The sections that cannot ask for a login. That of TLS can ask for client certificates.
  private static final Set<String> WITHOUT_LOGIN =
      Set.of("tls_server_config", "http_server_config", "rate_limit");

  private final Path file;
  private final boolean checkFiles;
  private final Problems problems;
  private final GrantReader grants = new GrantReader();

  private WebConfigFile(Path file, boolean checkFiles, Problems problems) {
    this.file = file;
    this.problems = problems;
    this.checkFiles = checkFiles;
  }

  /// The file is invalid or unreadable.
  public static final class BadFileException extends Exception {
    private static final long serialVersionUID = 1L;

    BadFileException(String report) {
      super(report);
    }
  }

  /// Like [#reload(Path, WebConfig, Problems)], without the warnings.
  public static WebConfig reload(Path file, WebConfig previous) throws BadFileException {
    return reload(file, previous, new Problems());
  }

  /// Reads a changed file, without opening the files that it refers to. It is rejected if a blank
  /// or missing setting would widen access.
  ///
  /// @param problems gets the errors and the warnings, such as that the file widens access
  /// @throws BadFileException with one error on each line
  public static WebConfig reload(Path file, WebConfig previous, Problems problems)
      throws BadFileException {
    return new WebConfigFile(file, false, problems)
        .read((blanks, next) -> blanks.checkReload(previous, next));
  }

  /// Reads the file and checks the files that it refers to.
  ///
  /// @throws BadFileException with one error on each line
  static WebConfig readAndCheckFiles(Path file, Problems problems) throws BadFileException {
    return new WebConfigFile(file, true, problems).read((_, _) -> {});
  }

  /// Whether a file that was rejected may be meant to keep strangers out. It may, unless it is
  /// missing or has only settings that are known to have another purpose.
  public static boolean mayRestrictAccess(Path file) {
    var problems = new Problems();
    try {
      Optional<YamlNode> top = YamlReader.read(file.toString(), text(file), problems);
      return !problems.isEmpty() || top.filter(WebConfigFile::mayRestrictAccess).isPresent();
    } catch (BadFileException _) {
      return !Files.notExists(file);
    }
  }

  private static boolean mayRestrictAccess(YamlNode top) {
    var mistakes = new Problems();
    Fields fields = Fields.of(top, mistakes);
    boolean namesClients =
        fields.fields("tls_server_config").stream()
            .flatMap(tls -> tls.keys().stream())
            .anyMatch(key -> key.contains("client") || key.contains("auth"));
    return namesClients || !mistakes.isEmpty() || !WITHOUT_LOGIN.containsAll(fields.keys());
  }

  private static String text(Path file) throws BadFileException {
    try {
      return TextFiles.read(file);
    } catch (IOException e) {
      throw new BadFileException("cannot read " + file + ": " + e);
    }
  }

  private WebConfig read(BiConsumer<BlankSettings, WebConfig> check) throws BadFileException {
    Optional<YamlNode> top = YamlReader.read(file.toString(), text(file), problems);
    WebConfig config = top.map(node -> config(node)).orElse(WebConfig.OPEN);
    if (problems.isEmpty()) {
      var blanks = new BlankSettings(file.toString(), top, problems);
      blanks.warn();
      check.accept(blanks, config);
    }
    if (!problems.isEmpty()) {
      throw new BadFileException(problems.report().strip());
    }

    return config;
  }

  private WebConfig config(YamlNode node) {
    Variables.warnOfUnexpanded(node, Variables.USE_A_FILE, problems);
    Fields fields = Fields.of(node, problems);
    Optional<Tls> tls = fields.fields("tls_server_config").flatMap(this::tls);
    Optional<Fields> http = fields.fields("http_server_config");
    boolean http2 = http.flatMap(each -> each.bool("http2")).orElse(true);
    Map<String, String> headers = http.map(WebConfigFile::headers).orElse(Map.of());
    if (http2 && tls.isEmpty()) {
      http.ifPresent(each -> each.withoutEffect("HTTP/2 needs TLS", "http2"));
    }
    http.ifPresent(each -> each.done("http_server_config"));
    Optional<RateLimit> limit = fields.fields("rate_limit").flatMap(WebConfigFile::rateLimit);
    Map<String, String> users = users(fields);
    var roles = new LinkedHashMap<String, Role>();
    var scopes = new LinkedHashMap<String, Scope>();
    roles(fields, users)
        .forEach((user, grant) -> {
          roles.put(user, grant.role());
          grant.scope().ifPresent(scope -> scopes.put(user, scope));
        });
    Authentication authentication = new AuthenticationReader(file, checkFiles, grants).read(fields);
    fields.done("the web configuration");
    return new WebConfig(tls, http2, headers, users, roles, limit, authentication, scopes);
  }

  private Optional<Tls> tls(Fields fields) {
    ClientAuth auth = fields.parsed("client_auth_type", ClientAuth::of).orElse(ClientAuth.NONE);
    List<String> protocols = TlsNames.protocols(fields);
    var tls =
        new Tls(
            Pem.of(fields, "cert", file),
            Pem.of(fields, "key", file),
            auth,
            Pem.of(fields, "client_ca", file),
            Set.copyOf(fields.texts("client_allowed_sans")),
            protocols,
            TlsNames.ciphers(fields, protocols),
            TlsNames.groups(fields),
            fields.bool("prefer_server_cipher_suites").orElse(true));
    fields.done("tls_server_config");
    boolean empty =
        !tls.certificate().isPresent()
            && !tls.key().isPresent()
            && !tls.clientAuthorities().isPresent()
            && fields.text("client_auth_type", "").isEmpty();
    if (empty) {
      fields.withoutEffect(
          "TLS is off without cert_file and key_file", fields.keys().toArray(String[]::new));
      return Optional.empty();
    }
    check(fields, tls);
    if (protocols.equals(List.of("TLSv1.3"))) {
      fields.withoutEffect("the suites of TLS 1.3 cannot be chosen", "cipher_suites");
    }
    if (checkFiles) {
      checkReadable(fields, "cert", tls.certificate());
      checkReadable(fields, "key", tls.key());
      checkReadable(fields, "client_ca", tls.clientAuthorities());
    }
    return Optional.of(tls);
  }

  private static void check(Fields fields, Tls tls) {
    if (!tls.certificate().isPresent()) {
      fields.problem("cert_file", "missing one of cert or cert_file");
    }
    if (!tls.key().isPresent()) {
      fields.problem("key_file", "missing one of key or key_file");
    }
    if (tls.clientAuthorities().isPresent() && !tls.clientAuth().isRequested()) {
      fields.problem(
          "client_ca_file",
          "Client CA's have been configured without a Client Auth Policy: set"
              + " client_auth_type");
    }
    if (!tls.allowedSans().isEmpty() && !tls.clientAuth().isVerified()) {
      fields.problem(
          "client_allowed_sans",
          "requires verified certificates: set client_auth_type to"
              + " RequireAndVerifyClientCert");
    }
  }

  private static void checkReadable(Fields fields, String key, Pem pem) {
    try {
      pem.read();
    } catch (GeneralSecurityException e) {
      fields.problem(key + "_file", String.valueOf(e.getMessage()));
    }
  }

  private static Map<String, String> headers(Fields http) {
    var headers = new LinkedHashMap<String, String>();
    http.fields("headers")
        .ifPresent(fields -> {
          for (String name : fields.keys()) {
            String value = fields.text(name, "");
            checkHeader(fields, name, value);
            headers.put(name, value);
          }
        });
    return headers;
  }

  private static void checkHeader(Fields fields, String name, String value) {
    Set<String> allowed = HEADERS.get(name);
    if (allowed == null) {
      fields.problem(name, "HTTP header \"" + name + "\" can not be configured");
    } else if (!allowed.isEmpty() && !allowed.contains(value)) {
      fields.problem(
          name,
          "invalid value for %s. Expected one of: %s, but got: \"%s\""
              .formatted(name, allowed.stream().sorted().toList(), value));
    } else if (value.chars().anyMatch(c -> c < ' ' || c > '~')) {
      fields.problem(name, "the value must contain only printable ASCII characters");
    }
  }

  private static Optional<RateLimit> rateLimit(Fields fields) {
    Duration interval = fields.parsed("interval", GoDuration::parse).orElse(Duration.ZERO);
    long burst = fields.integer("burst").orElse(1L);
    fields.done("rate_limit");
    if (interval.isZero()) {
      fields.withoutEffect("requests are not limited without interval", "burst");
    }
    if (interval.isNegative()) {
      fields.problem("interval", "must not be negative");
    }
    if (burst < 1 || burst > Integer.MAX_VALUE) {
      fields.problem("burst", "must be at least 1");
      return Optional.empty();
    }
    return interval.isPositive()
        ? Optional.of(new RateLimit(interval, (int) burst))
        : Optional.empty();
  }

  private Map<String, Grant> roles(Fields fields, Map<String, String> users) {
    var roles = new LinkedHashMap<String, Grant>();
    if (fields.has("roles")) {
      users.keySet().forEach(user -> roles.put(user, Grant.of(Role.VIEWER)));
    }
    fields
        .fields("roles")
        .ifPresent(all -> {
          for (String name : all.keys()) {
            grants.read(all, name).ifPresent(grant -> roles.put(name, grant));
            if (!users.containsKey(name)) {
              all.problem(name, "there is no such user in basic_auth_users");
            }
          }
        });
    return roles;
  }

  private static Map<String, String> users(Fields fields) {
    var users = new LinkedHashMap<String, String>();
    fields
        .fields("basic_auth_users")
        .ifPresent(all -> {
          for (String name : all.keys()) {
            String hash = all.text(name, "");
            if (!BCRYPT.matcher(hash).matches()) {
              all.problem(
                  name,
                  "expected a bcrypt hash with a cost from 4 to 31, such as"
                      + " $2y$10$ followed by 53 characters");
            }
            users.put(name, hash);
          }
          if (users.size() > MAX_USERS) {
            fields.problem("basic_auth_users", "more than " + MAX_USERS + " users");
          }
        });
    return users;
  }
}
