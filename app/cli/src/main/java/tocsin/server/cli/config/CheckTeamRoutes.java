package tocsin.server.cli.config;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.config.RoutingFragment;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.config.alertmanager.TeamRoutesReader;
import tocsin.config.settings.Settings;
import tocsin.labels.Scope;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.yaml.Problems;

/// `check team-routes`: validates files for a team's `route_files`.
@Command(
    name = "team-routes",
    description = "Check a team's route files as the server would, apart from the team's limits.")
public final class CheckTeamRoutes implements Callable<Integer> {

  private final Globals globals;

  @Option(
      names = "--config.file",
      paramLabel = "FILE",
      description = "The server's alertmanager.yml, whose global settings and templates apply.")
  Path base = Path.of("alertmanager.yml");

  @Option(
      names = "--tocsin.config",
      paramLabel = "FILE",
      description = "The server's tocsin.yml, for what scopes.allow lets the team use.")
  @Nullable Path tocsin;

  @Option(names = "--team", paramLabel = "NAME", description = "The team that owns the files.")
  String team = "team";

  @Parameters(arity = "1..*", description = "Files.")
  List<Path> files = List.of();

  public CheckTeamRoutes(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    if (team.isEmpty()) {
      throw new CommandException("--team must not be empty");
    }
    AlertmanagerFile.Read server = ConfigFiles.read(base, ConfigFiles.text(base));
    Settings settings =
        tocsin == null
            ? Settings.DEFAULTS
            : Settings.read(tocsin, ConfigFiles.text(tocsin), new Problems());
    TeamRoutesReader reader = TeamRoutesReader.of(server).allowing(settings.teamAccess());
    int failures = 0;
    for (Path file : files) {
      var problems = new Problems();
      var source =
          new RoutingFragment.Source(
              file.toString(), team + "/routes/", Optional.of(Scope.of("team", team)), false);
      boolean valid = reader.readInheriting(source, ConfigFiles.text(file), problems).isPresent();
      problems.warnings().forEach(each -> globals.streams().err().println("WARNING: " + each));
      if (valid) {
        globals.streams().advise(problems.advisories());
      }
      globals.streams().out().println(valid ? file + ": valid" : problems.report().strip());
      failures += valid ? 0 : 1;
    }
    if (failures > 0) {
      throw new CommandException("failed to validate " + failures + " file(s)");
    }
    return 0;
  }
}
