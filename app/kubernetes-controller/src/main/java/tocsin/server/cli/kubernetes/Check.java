package tocsin.server.cli.kubernetes;

import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tocsin.server.cli.command.Globals;

/// `kubernetes check`: validates manifests without a cluster.
@Command(name = "check", description = "Validate PrometheusRule and AlertmanagerConfig manifests.")
final class Check implements Callable<Integer> {
  private final Globals globals;

  @Mixin ManifestCheck manifests = new ManifestCheck();

  @Option(
      names = "--without-secrets",
      description = "Assume that the referenced Secrets and ConfigMaps exist and are valid.")
  boolean withoutSecrets;

  Check(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() throws IOException {
    manifests.run(globals, !withoutSecrets);
    return 0;
  }
}
