package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.rules.Features;
import tocsin.server.cli.rules.RuleSyntax;

/// `kubernetes sync-rules`: writes plain rule files, for `--rules`. [Sync] also confines rules, and
/// reports invalid objects.
@Command(name = "sync-rules", description = "Copy PrometheusRule objects into rule files.")
final class SyncRules implements Callable<Integer> {
  private final Globals globals;

  @Parameters(paramLabel = "DIRECTORY", description = "Where to keep the *.k8s.yml files.")
  Path directory = Path.of("");

  @Option(
      names = "--kubernetes.url",
      required = true,
      paramLabel = "URL",
      description = "The API server. Credentials come from --http.config.file.")
  String url = "";

  @Option(names = "--selector", description = "A label selector, as in kubectl (default: all).")
  String selector = "";

  @Option(
      names = "--namespace",
      description = "A namespace to read. May be repeated (default: all).")
  List<String> namespaces = new ArrayList<>();

  @Option(names = "--interval", description = "Repeat at this interval (default: run once).")
  String interval = "0s";

  SyncRules(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() throws InterruptedException {
    Duration pause = Sync.parseInterval(interval);
    var objects = new RuleObjects(new KubernetesApi(globals.server(url)), namespaces, selector);
    var files =
        new RuleDirectory(
            directory, RuleSyntax.of(Features.parser(globals.features())), globals.streams().err());
    while (true) {
      boolean succeeded = sync(objects, files);
      if (!pause.isPositive()) {
        return succeeded ? 0 : 1;
      }
      Thread.sleep(pause);
    }
  }

  private boolean sync(RuleObjects objects, RuleDirectory files) {
    try {
      return files.update(objects.list());
    } catch (IOException | CommandException e) {
      // The message of a file system error is often only the path.
      String cause = e instanceof FileSystemException ? e.toString() : e.getMessage();
      globals.streams().err().println("Sync failed; keeping the existing rules: " + cause);
      return false;
    }
  }
}
