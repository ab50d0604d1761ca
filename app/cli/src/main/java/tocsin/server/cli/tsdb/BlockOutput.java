package tocsin.server.cli.tsdb;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import tocsin.storage.block.BlockMeta;

/// promtool's flags for printing created blocks.
final class BlockOutput {
  @Option(
      names = {"-r", "--human-readable"},
      description = "Print human readable values.")
  boolean readable;

  @Option(
      names = {"-q", "--quiet"},
      description = "Do not print created blocks.")
  boolean quiet;

  Consumer<BlockMeta> printer(PrintStream out, Path folder) {
    if (quiet) {
      return _ -> {};
    }
    return new BlockTable(out, folder, readable)::print;
  }
}
