package tocsin.server.cli.tsdb;

import picocli.CommandLine.Option;

import tocsin.storage.block.BlockMeta;

import java.io.PrintStream;
import java.nio.file.Path;
import java.util.function.Consumer;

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
