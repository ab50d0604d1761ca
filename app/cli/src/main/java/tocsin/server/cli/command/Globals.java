package tocsin.server.cli.command;

import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IVersionProvider;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.Spec;
import tocsin.duration.GoDuration;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherParser;
import tocsin.labels.MatcherText;
import tocsin.labels.Quoting;
import tocsin.server.cli.output.GoLayout;
import tocsin.server.cli.output.Output;
import tocsin.version.Version;

/// The flags common to all subcommands, accepted before or after them.
@Command(
    mixinStandardHelpOptions = true,
    versionProvider = Globals.Versions.class,
    description = "View and modify the current state of alerts, silences and rules.")
public final class Globals implements AutoCloseable {
  /// Where a member on this machine listens by default.
  public static final String LOCAL_URL = "http://127.0.0.1:9093";

  private final Map<String, ApiServer> servers = new HashMap<>();
  private final Set<String> features = new LinkedHashSet<>();
  @Spec @Nullable CommandSpec spec;
  private final Streams streams;
  private final Optional<String> localUrl;

  @Option(
      names = "--date.format",
      scope = ScopeType.INHERIT,
      defaultValue = "2006-01-02 15:04:05 MST",
      description = "Format of dates, as a Go layout.")
  String dateFormat = "2006-01-02 15:04:05 MST";

  @Option(
      names = {"-v", "--verbose"},
      scope = ScopeType.INHERIT,
      description = "Show how matchers are parsed, and each API call, on standard error.")
  boolean verbose;

  @Option(
      names = "--alertmanager.url",
      scope = ScopeType.INHERIT,
      description =
          "URL of the Tocsin or Alertmanager server. A command that needs one tries "
              + LOCAL_URL
              + ".")
  public @Nullable String url;

  @Option(
      names = {"-o", "--output"},
      scope = ScopeType.INHERIT,
      defaultValue = "simple",
      description = "Output format: simple, extended or json.")
  public String output = "simple";

  @Option(
      names = "--timeout",
      scope = ScopeType.INHERIT,
      defaultValue = "30s",
      description = "How long to wait for a connection, or for more of a response.")
  String timeout = "30s";

  @Option(
      names = "--http.config.file",
      scope = ScopeType.INHERIT,
      description = "An http_config in YAML: authorization, OAuth 2, headers, TLS, proxy.")
  public @Nullable String httpConfigFile;

  @Option(
      names = "--version-check",
      scope = ScopeType.INHERIT,
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Warn if the server's version differs.")
  boolean versionCheck = true;

  @Option(
      names = "--enable-feature",
      scope = ScopeType.INHERIT,
      defaultValue = "",
      description = "classic-mode, utf8-strict-mode, or PromQL features; repeatable.")
  void enable(List<String> lists) {
    // A field would lose the values before the subcommand to those after it.
    features.addAll(lists);
  }

  @Option(
      names = "--experimental",
      scope = ScopeType.INHERIT,
      hidden = true,
      description = "No effect: promql format needs no flag.")
  boolean experimental;

  /// @param localUrl what a command that cannot work without a server calls if none is named
  public Globals(Streams streams, Optional<String> localUrl) {
    this.localUrl = localUrl;
    this.streams = streams;
  }

  /// All values of `--enable-feature`, separated by commas.
  public String features() {
    return String.join(",", features);
  }

  public Streams streams() {
    return streams;
  }

  /// The URL for a command that cannot work without a server. An empty flag, as from an unset
  /// variable, does not mean the local one.
  public Optional<String> address() {
    return Optional.ofNullable(url)
        .or(() -> localUrl)
        .filter(each -> !each.isEmpty())
        .map(ApiServer::withScheme);
  }

  /// Whether a command line has `--alertmanager.url`. An address in amtool's configuration file
  /// does not count, since it is meant for other commands.
  public static boolean isNamedIn(@Nullable CommandSpec command) {
    for (CommandSpec each = command; each != null; each = each.parent()) {
      if (each.commandLine().getParseResult().hasMatchedOption("--alertmanager.url")) {
        return true;
      }
    }
    return false;
  }

  /// The server at [#address].
  public ApiServer server() {
    ApiServer server =
        server(
            address()
                .orElseThrow(
                    () -> new CommandException("required flag --alertmanager.url not provided")));
    if (url == null) {
      server.adviseIfUnreachable("; name another server with --alertmanager.url");
    }
    return server;
  }

  /// The server at a URL. Its client starts on first use and serves the rest of the command.
  public ApiServer server(String address) {
    return servers.computeIfAbsent(
        address,
        _ -> new ApiServer(address, httpConfigFile, timeLimit(), System.getenv(), this::debug));
  }

  /// A server for which `--http.config.file` is not meant.
  public ApiServer serverWithoutLogin(String address) {
    return servers.computeIfAbsent(
        address, _ -> new ApiServer(address, null, timeLimit(), System.getenv(), this::debug));
  }

  /// How to log in, for each server that has responded with 401.
  public List<String> loginAdvice() {
    return servers.values().stream()
        .filter(ApiServer::isUnauthorized)
        .map(ApiServer::loginAdvice)
        .toList();
  }

  /// Stops the clients that the command started.
  @Override
  public void close() {
    servers.values().forEach(ApiServer::close);
  }

  /// Returns a client for the configured server, after checking its version.
  public AlertmanagerApi api() {

    var http = server();
    var api = new AlertmanagerApi(http);
    if (versionCheck) {
      checkVersion(api);
    }
    return api;
  }

  /// Returns a client for Tocsin's own API.
  public TocsinApi own() {

    return new TocsinApi(server());
  }

  /// Whether this command line of `tocsin` sets `--output`. A default from a configuration file is
  /// meant for the commands that have it, and the names `amtool` and `promtool` accept what those
  /// programs do.
  public boolean isGivenOutput() {
    return spec != null
        && spec.name().equals("tocsin")
        && spec.commandLine().getParseResult().asCommandLineList().stream()
            .anyMatch(each -> each.getParseResult().hasMatchedOption("--output"));
  }

  /// Whether that flag is given, and asks for JSON.
  public boolean isGivenJson() {
    return wantsJson() && isGivenOutput();
  }

  /// Whether JSON output was requested.
  public boolean wantsJson() {
    return output.equals("json");
  }

  public Duration timeLimit() {
    try {
      return GoDuration.parse(timeout);
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  private void checkVersion(AlertmanagerApi api) {
    String theirs = api.status().path("versionInfo").path("version").asText();
    if (!minor(theirs).equals(minor(Version.ALERTMANAGER))) {
      streams
          .err()
          .println(
              "Warning: amtool version ("
                  + Version.ALERTMANAGER
                  + ") and alertmanager version ("
                  + theirs
                  + ") are different.");
    }
  }

  private static String minor(String version) {
    String[] parts = version.split("\\.", -1);
    return parts.length < 2 ? version : parts[0] + "." + parts[1];
  }

  MatcherParser matchers() {
    return new MatcherParser(matcherMode(features()), "cli");
  }

  static MatcherParser.Mode matcherMode(String features) {
    List<String> names = Arguments.words(features);
    if (names.contains("classic-mode")) {
      return MatcherParser.Mode.CLASSIC;
    }
    return names.contains("utf8-strict-mode")
        ? MatcherParser.Mode.UTF8
        : MatcherParser.Mode.FALLBACK;
  }

  /// Parses one matcher of the command line.
  ///
  /// @throws IllegalArgumentException with amtool's message
  public Matcher matcher(String text) {
    Matcher matcher = matchers().one(text);
    debug(
        "parsed %s as %s (%s mode)"
            .formatted(
                Quoting.quote(text),
                MatcherText.of(matcher),
                matcherMode(features()).name().toLowerCase(Locale.ROOT)));
    return matcher;
  }

  private void debug(String message) {
    if (verbose) {
      streams.err().print("debug: " + message + "\n");
    }
  }

  public Output format() {
    return switch (output) {
      case "simple" -> new Output(Output.Style.SIMPLE, GoLayout.of(dateFormat), streams.out());
      case "extended" -> new Output(Output.Style.EXTENDED, GoLayout.of(dateFormat), streams.out());
      case "json" -> new Output(Output.Style.JSON, GoLayout.of(dateFormat), streams.out());
      default ->
          throw new CommandException(
              "enum value must be one of simple,extended,json, got '" + output + "'");
    };
  }

  /// The output of `--version`.
  public static final class Versions implements IVersionProvider {
    @Override
    public String[] getVersion() {
      return Version.text("amtool")
          .replace("version " + Version.TOCSIN, "version " + Version.ALERTMANAGER)
          .strip()
          .split("\n", -1);
    }
  }
}
