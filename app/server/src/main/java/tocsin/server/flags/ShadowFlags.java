package tocsin.server.flags;

import picocli.CommandLine.Option;

import tocsin.url.WebUrl;

import java.net.URI;
import java.util.ArrayList;
import java.util.List;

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
            description =
                    "An http_config in YAML for that Alertmanager: authorization, TLS, proxy.")
    String httpConfig = "";

    Options.Shadow options() {
        if (urls.isEmpty() && !httpConfig.isEmpty()) {
            throw new IllegalArgumentException(
                    "--shadow.http-config-file needs --shadow.alertmanager-url");
        }
        return new Options.Shadow(
                urls.stream().map(ShadowFlags::url).toList(), ServerFlags.path(httpConfig));
    }

    /// Credentials are refused because the API shows the values of flags.
    private static URI url(String text) {
        URI url;
        try {
            url = WebUrl.http(text.replaceAll("(#.*|/)+$", ""));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("--shadow.alertmanager-url: " + e.getMessage(), e);
        }
        if (WebUrl.login(url).isPresent() || url.getRawQuery() != null) {
            throw new IllegalArgumentException(
                    "--shadow.alertmanager-url must not have credentials or a query; use"
                            + " --shadow.http-config-file");
        }
        return url;
    }
}
