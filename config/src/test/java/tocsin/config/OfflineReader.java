package tocsin.config;

import java.time.InstantSource;
import java.util.Map;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.http.Destinations;
import tocsin.http.Network;
import tocsin.labels.MatcherParser;

/// Creates a reader of `alertmanager.yml` for tests that send nothing.
public final class OfflineReader {
  private OfflineReader() {}

  public static AlertmanagerFile with(Map<String, String> environment) {
    return new AlertmanagerFile(
        new MatcherParser(MatcherParser.Mode.FALLBACK, "config"),
        "http://localhost",
        Network.neverUsed(
            new Network.Rules(
                Destinations.DEFAULT,
                Network.Limits.DEFAULT,
                "test",
                environment,
                InstantSource.system())));
  }
}
