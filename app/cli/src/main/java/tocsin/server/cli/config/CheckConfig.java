package tocsin.server.cli.config;

import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

import tocsin.config.AlertmanagerFile;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.ConfigFiles;
import tocsin.server.cli.command.Globals;
import tocsin.yaml.Problems;

import java.io.Console;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;

/// `check-config`: validates Alertmanager configuration files, and reports all errors.
@Command(name = "check-config", description = "Validate configuration files.")
public final class CheckConfig implements Callable<Integer> {
    private final Globals globals;

    @Parameters(arity = "0..*", description = "Files to check (default: standard input).")
    List<Path> files = List.of();

    public CheckConfig(Globals globals) {
        this.globals = globals;
    }

    @Override
    public Integer call() {
        int failures = 0;
        if (files.isEmpty()) {
            if (Optional.ofNullable(System.console()).filter(Console::isTerminal).isPresent()) {
                throw new CommandException("Failed to read from standard input");
            }
            failures +=
                    check(Path.of("/dev/stdin"), CommandFiles.text(globals.streams().in())) ? 0 : 1;
        }
        for (Path file : files) {
            failures += check(file) ? 0 : 1;
        }
        if (failures > 0) {
            throw new CommandException("failed to validate " + failures + " file(s)");
        }
        return 0;
    }

    private boolean check(Path file) {
        try {
            return check(file, ConfigFiles.text(file));
        } catch (CommandException e) {
            return failed(file, String.valueOf(e.getMessage()));
        }
    }

    private boolean check(Path file, String text) {
        var problems = new Problems();
        Optional<AlertmanagerFile.Read> read = ConfigFiles.reader().read(file, text, problems);
        problems.tolerated().forEach(problems::add);
        if (read.isEmpty() || !problems.isEmpty()) {
            return failed(file, problems.report().strip());
        }
        read.get()
                .warnings()
                .forEach(warning -> globals.streams().err().println("WARNING: " + warning));
        PrintStream out = globals.streams().out();
        out.print("Checking '" + file + "'  SUCCESS\nFound:\n");
        read.get()
                .sources()
                .files()
                .forEach(included -> out.print(" - included file " + included + "\n"));
        out.print(" - global config\n");
        out.print(" - route\n");
        out.print(" - " + read.get().pipeline().inhibitRules().size() + " inhibit rules\n");
        out.print(" - " + read.get().pipeline().receivers().size() + " receivers\n");
        int templates = read.get().templates().size();
        out.print(" - " + templates + " templates\n");
        if (templates > 0) {
            out.print("  SUCCESS\n");
        }
        out.print("\n");
        return true;
    }

    private boolean failed(Path file, String why) {
        globals.streams().out().print("Checking '" + file + "'  FAILED: " + why + "\n\n");
        return false;
    }
}
