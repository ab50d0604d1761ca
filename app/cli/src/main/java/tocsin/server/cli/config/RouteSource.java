package tocsin.server.cli.config;

import java.nio.file.Path;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.routing.Route;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.yaml.Problems;

/// Where a routing tree comes from: a file, or the server.
final class RouteSource {
  @Option(
      names = "--config.file",
      description = "Configuration file to use instead of the server's.")
  @Nullable Path file;

  Route read(Globals globals) {
    boolean served = globals.url != null && !globals.url.isEmpty();
    if (file != null) {
      if (served) {
        globals
            .streams()
            .err()
            .print("Warning: --config.file flag overrides the --alertmanager.url.\n");
      }
      return ConfigFiles.read(file, ConfigFiles.text(file)).pipeline().route();
    }
    if (globals.address().isEmpty()) {
      throw new CommandException(
          "You have to specify one of --config.file or --alertmanager.url flags.");
    }
    String text = globals.api().status().path("config").path("original").asText();
    var problems = new Problems();
    return ConfigFiles.reader()
        .read(Path.of("the server's configuration"), text, problems)
        .map(AlertmanagerFile.Read::pipeline)
        .orElseThrow(() -> new CommandException(problems.report().strip()))
        .route();
  }
}
