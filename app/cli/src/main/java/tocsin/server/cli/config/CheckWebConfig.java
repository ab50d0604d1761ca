package tocsin.server.cli.config;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.config.web.LoadedWebConfig;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.Globals;
import tocsin.yaml.Problems;

/// `check web-config`: validates files for `--web.config.file`.
@Command(name = "web-config", description = "Check files for --web.config.file.")
public final class CheckWebConfig implements Callable<Integer> {
  private final Globals globals;

  @Parameters(arity = "1..*", description = "Files.")
  List<Path> files = List.of();

  public CheckWebConfig(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    CommandFiles.requireFiles(files);
    int status = 0;
    for (Path file : files) {
      try {
        var problems = new Problems();
        LoadedWebConfig.load(file, problems);
        globals.streams().warn(problems.warnings());
        globals.streams().err().print(file + " SUCCESS\n");
      } catch (IllegalArgumentException e) {
        globals.streams().err().print(file + " FAILED: " + e.getMessage() + "\n");
        status = 1;
      }
    }
    return status;
  }
}
