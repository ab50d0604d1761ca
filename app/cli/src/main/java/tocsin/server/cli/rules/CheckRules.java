package tocsin.server.cli.rules;

import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

import tocsin.rules.RuleFile;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.Globals;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;

/// `check rules`: validates rule files and finds duplicate rules.
@Command(name = "rules", description = "Check rule files.")
public final class CheckRules implements Callable<Integer> {
    private final Globals globals;

    @Option(
            names = "--lint",
            defaultValue = "duplicate-rules",
            description = "Lint checks: all, duplicate-rules or none.")
    String lint = "duplicate-rules";

    @Option(names = "--lint-fatal", description = "Treat lint findings as errors.")
    boolean lintFatal;

    @Option(names = "--ignore-unknown-fields", description = "Ignore unknown fields.")
    boolean ignoreUnknown;

    @Parameters(arity = "0..*", description = "Files to check (default: standard input).")
    List<Path> files = List.of();

    public CheckRules(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        CommandFiles.requireFiles(files);
        Set<Lint> lints = Lint.of(lint, Lint.FOR_RULES, globals.streams().out());
        var check =
                new RuleCheck(
                        globals.streams(),
                        globals.features,
                        ignoreUnknown ? RuleFile.Unknown.IGNORED : RuleFile.Unknown.REFUSED,
                        lints.contains(Lint.DUPLICATE_RULES));
        if (files.isEmpty()) {
            globals.streams().out().print("Checking standard input\n");
            String text = CommandFiles.text(globals.streams().in());
            return check.text("standard input", text).exitStatus(lintFatal);
        }
        return check.all(files).exitStatus(lintFatal);
    }
}
