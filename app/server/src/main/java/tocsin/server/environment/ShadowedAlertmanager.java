package tocsin.server.environment;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import tocsin.files.TextFiles;
import tocsin.http.HttpConfigReader;
import tocsin.http.HttpSender;
import tocsin.http.HttpSettings;
import tocsin.http.Network;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.member.environment.StartException;
import tocsin.server.shadow.AlertmanagerClient;
import tocsin.yaml.Fields;
import tocsin.yaml.Problems;
import tocsin.yaml.YamlReader;

/// Connects to the Alertmanager that shadow mode follows.
final class ShadowedAlertmanager {
  private static final Network.Limits LIMITS =
      new Network.Limits(Duration.ofSeconds(5), Duration.ofSeconds(10), 32 << 20);

  private ShadowedAlertmanager() {}

  static AlertmanagerClient client(Options.Shadow options, Lifecycle lifecycle)
      throws StartException {
    Network network = lifecycle.opened("shadow network", Networks.open(LIMITS));
    try {
      HttpSettings settings =
          options.httpConfig().isPresent()
              ? httpConfig(options.httpConfig().get())
              : HttpSettings.DEFAULT;
      return new AlertmanagerClient(options.alertmanagers(), new HttpSender(settings, network));
    } catch (IOException e) {
      throw new StartException("--shadow.http-config-file: cannot read " + e.getMessage(), e);
    } catch (IllegalArgumentException e) {
      throw new StartException("--shadow.http-config-file: " + e.getMessage(), e);
    }
  }

  private static HttpSettings httpConfig(Path file) throws IOException, StartException {
    var problems = new Problems();
    var reader = new HttpConfigReader(file.toAbsolutePath().resolveSibling(""));
    HttpSettings settings =
        YamlReader.read(file.toString(), TextFiles.read(file), problems)
            .map(top -> reader.read(Fields.of(top, problems)))
            .orElse(HttpSettings.DEFAULT);
    if (!problems.isEmpty()) {
      throw new StartException(problems.report().strip());
    }
    return settings;
  }
}
