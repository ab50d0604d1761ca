package tocsin.server.flags;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// Flags for shadow mode.
final class ShadowFlags {
  @Option(
      names = "--shadow.alertmanager-url",
      paramLabel = "URL",
      description =
          "Turn on shadow mode: follow this Alertmanager's silences, and record"
              + " notifications instead of sending them. Repeat for its other replicas.")
  List<String> urls = new ArrayList<>();

  @Option(
      names = "--shadow.http-config-file",
      paramLabel = "FILE",
      description = "An http_config in YAML for that Alertmanager: authorization, TLS, proxy.")
  String httpConfig = "";

  Options.Shadow options() {
    if (urls.isEmpty() && !httpConfig.isEmpty()) {
      throw new IllegalArgumentException(
          "--shadow.http-config-file needs --shadow.alertmanager-url");
    }
    return new Options.Shadow(
        urls.stream().map(ShadowFlags::url).toList(), ServerFlags.path(httpConfig));
  }

  private static URI url(String text) {
    return ServerUrls.parse("--shadow.alertmanager-url", text, "--shadow.http-config-file");
  }
}
