package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tocsin.files.FileErrors;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.kubernetes.ObjectDirectory;
import tocsin.server.kubernetes.ObjectDirectory.Snapshot;

/// `kubernetes convert`: writes manifests as the sidecar would, if all are valid.
@Command(
    name = "convert",
    description = "Validate manifests, and write them for a server without Kubernetes.")
final class Convert implements Callable<Integer> {
  private final Globals globals;

  @Mixin ManifestCheck manifests = new ManifestCheck();

  @Option(
      names = "--directory",
      required = true,
      description = "The server's --kubernetes.directory. It will contain the secrets.")
  Path directory = Path.of("");

  Convert(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    try {
      new ObjectDirectory(directory)
          .write(new Snapshot(manifests.run(globals, true), List.of(), List.of(), false, 0));
      return 0;
    } catch (IOException e) {
      throw new CommandException("cannot write the objects: " + FileErrors.describe(e));
    }
  }
}
