package tocsin.server.flags;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.net.WebUrl;

/// Flags of the HTTP server.
final class WebFlags {
  @Option(
      names = "--web.listen-address",
      paramLabel = "ADDRESS",
      description =
          "Address to listen on (default: :9093); port 0 lets the system choose. May be"
              + " repeated.")
  List<String> listen = new ArrayList<>();

  @Option(
      names = "--web.probe-listen-address",
      paramLabel = "ADDRESS",
      description = "Also serve /-/healthy and /-/ready here, without TLS or authentication.")
  String probeListen = "";

  @Option(
      names = "--web.config.file",
      paramLabel = "FILE",
      description = "Configuration file for TLS and authentication.")
  String configFile = "";

  @Option(
      names = "--web.external-url",
      paramLabel = "URL",
      description = "External URL of Tocsin, used in links.")
  String externalUrl = "";

  @Option(
      names = "--web.route-prefix",
      paramLabel = "PATH",
      description = "Prefix of all routes (default: the path of --web.external-url).")
  String routePrefix = "";

  @Option(
      names = "--web.cors.origin",
      paramLabel = "REGEX",
      description =
          "Other sites whose pages may use the APIs, such as https://karma.example"
              + " (default: none). May be repeated.")
  List<String> corsOrigins = new ArrayList<>();

  @Option(
      names = "--web.get-concurrency",
      description = "Maximum concurrent GET requests; 0 for the number of processors, at least 8.")
  int getConcurrency;

  @Option(names = "--web.timeout", description = "Timeout of a request; 0 for none.")
  Duration timeout = Duration.ZERO;

  @Option(
      names = "--web.enable-admin-api",
      negatable = true,
      description = "Enable deletions and snapshots under /api/v1/admin/tsdb.")
  boolean adminApi;

  @Option(
      names = "--web.enable-otlp-receiver",
      negatable = true,
      description = "Accept OpenTelemetry metrics at /api/v1/otlp/v1/metrics.")
  boolean otlpReceiver;

  @Option(
      names = "--web.enable-config-api",
      negatable = true,
      description = "Manage rules and routes over HTTP, with Mimir's API under /mimir.")
  boolean configApi;

  @Option(
      names = "--web.systemd-socket",
      negatable = true,
      description =
          "Listen on the first socket that systemd passes. Without one,"
              + " --web.listen-address applies.")
  boolean systemdSocket;

  Options.Web options() {

    List<String> addresses = listen.isEmpty() ? List.of(":9093") : listen;
    return new Options.Web(
        activatedSocket()
            .map(List::of)
            .orElseGet(() -> addresses.stream().map(WebFlags::address).toList()),
        text(externalUrl).map(WebFlags::checkedUrl),
        text(routePrefix),
        ServerFlags.path(configFile),
        getConcurrency,
        timeout,
        adminApi,
        otlpReceiver,
        configApi,
        text(probeListen).map(HostPort::parse),
        corsOrigins.stream().map(WebFlags::origins).toList());
  }

  private static Matcher origins(String regex) {
    try {
      return Matcher.promql(MatchType.MATCHES, "origin", regex);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "--web.cors.origin: expected a regular expression, such as"
              + " https://.*[.]example[.]org: "
              + e.getMessage(),
          e);
    }
  }

  /// Warns of a host without a scheme, a URL with a path, a list, and a shell's wildcard.
  Stream<String> warnings() {
    return corsOrigins.stream()
        .filter(regex -> regex.matches("[\\w.:-]+|https?://([\\w.:\\\\-]+[/,]|\\*).*"))
        .map(regex ->
            "--web.cors.origin="
                + regex
                + " matches no site: expected a regular expression for a scheme and"
                + " a host, such as https://(grafana|karma).example");
  }

  /// Java inherits a socket only as standard input, where the launcher moves it.
  private Optional<HostPort> activatedSocket() {
    try {
      return systemdSocket
              && System.inheritedChannel() instanceof ServerSocketChannel socket
              && socket.getLocalAddress() instanceof InetSocketAddress bound
          ? Optional.of(new HostPort(bound.getAddress().getHostAddress(), bound.getPort()))
          : Optional.empty();
    } catch (IOException e) {
      throw new IllegalArgumentException("--web.systemd-socket: " + e.getMessage(), e);
    }
  }

  private static HostPort address(String text) {
    if (text.startsWith("vsock://")) {
      throw new IllegalArgumentException("--web.listen-address: vsock is not supported: " + text);
    }
    return HostPort.parse(text);
  }

  static Optional<String> text(String value) {
    return value.isEmpty() ? Optional.empty() : Optional.of(value);
  }

  private static String checkedUrl(String url) {
    int colon = url.indexOf("://");
    String scheme = colon < 0 ? "" : url.substring(0, colon);
    if (!scheme.equals("http") && !scheme.equals("https")) {
      throw new IllegalArgumentException(
          "\"%s\": invalid \"%s\" scheme, only 'http' and 'https' are supported"
              .formatted(url, scheme));
    }
    return WebUrl.parse(url).toString();
  }
}
