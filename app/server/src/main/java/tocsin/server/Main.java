package tocsin.server;

import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.http.LegacyTls;
import tocsin.server.cli.Cli;
import tocsin.server.demo.Demo;
import tocsin.server.environment.NameCache;
import tocsin.server.flags.CommandLineReader;
import tocsin.server.flags.CommandLineReader.Request;
import tocsin.server.flags.Options;
import tocsin.server.lifecycle.Lifecycle;
import tocsin.server.lifecycle.Signals;
import tocsin.server.log.LogFormat;
import tocsin.server.log.LogLevel;
import tocsin.server.log.Logging;
import tocsin.server.member.environment.StartException;
import tocsin.server.wiring.Assembly;
import tocsin.version.Version;

/// The entry point.
public final class Main {
  private Main() {}

  /// Not a field: finding the logger searches every jar, which help and completion do not need.
  private static Logger log() {
    return LoggerFactory.getLogger(Main.class);
  }

  /// Runs the command that the arguments name; without one, the server.
  public static void main(String[] arguments) {
    NameCache.shorten();
    LegacyTls.allowOnRequest();
    System.exit(run(arguments));
  }

  private static int run(String... arguments) {
    var out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Optional<String> help = ProgramHelp.output(arguments);
    if (help.isPresent()) {
      out.print(help.get());
      return 0;
    }
    String command = arguments.length == 0 ? "" : arguments[0];
    String[] rest =
        arguments.length == 0 ? arguments : Arrays.copyOfRange(arguments, 1, arguments.length);
    return switch (command) {
      case "train" -> Training.run(List.of(rest));
      case "demo" -> Demo.run(out, rest);
      case "server", "alertmanager" -> serve(out, rest);
      // A member should not pay for loading the subcommands.
      default ->
          !command.startsWith("-") && Cli.has(command)
              ? runSubcommand(arguments)
              : serve(out, arguments);
    };
  }

  private static int runSubcommand(String... arguments) {
    // Tests and replays print failed evaluations themselves; warnings would repeat them.
    boolean printsFailures = Set.of("test", "replay").contains(arguments[0]);
    Logging.configure(printsFailures ? LogLevel.ERROR : LogLevel.WARN, LogFormat.LOGFMT);
    return Cli.run(arguments);
  }

  private static int serve(PrintStream out, String... arguments) {
    return switch (CommandLineReader.read(arguments)) {
      case Request.Help _ -> {
        out.print(ProgramHelp.usage());
        out.flush();
        yield 0;
      }
      case Request.Print(String text) -> {
        out.print(text);
        out.flush();
        yield 0;
      }
      case Request.Refuse(String text) -> {
        System.err.println(text);
        yield 1;
      }
      case Request.Serve(Options options) -> serve(options);
    };
  }

  private static int serve(Options options) {
    Logging.configure(options.log().level(), options.log().format());
    log()
        .atInfo()
        .addKeyValue("version", Version.TOCSIN)
        .addKeyValue("revision", Version.revision())
        .log("Starting Tocsin");
    Signals signals = Signals.listen();
    Instant began = Instant.ofEpochMilli(ManagementFactory.getRuntimeMXBean().getStartTime());
    try {
      while (serveUntilStopped(options, signals, began) == Signals.Request.RESTART) {
        began = Instant.now();
      }
    } catch (StartException e) {
      log().atError().addKeyValue("err", e.getMessage()).log("tocsin exited with error");
      return 1;
    } catch (InterruptedException e) {
      return 1;
    } catch (Exception e) {
      log().error("tocsin exited with error", e);
      return 1;
    }
    return 0;
  }

  private static Signals.Request serveUntilStopped(Options options, Signals signals, Instant began)
      throws StartException, InterruptedException {
    try (var lifecycle = new Lifecycle()) {
      Assembly assembly = Assembly.open(options, lifecycle, began);
      assembly.whenRenamed(() -> signals.put(Signals.Request.RESTART));
      Signals.Request end = untilStopped(signals, assembly, options.reloadInterval());
      if (end == Signals.Request.STOP) {
        log().info("Received shutdown signal, exiting gracefully...");
      }
      return end;
    }
  }

  /// Reloads on SIGHUP and, if an interval is set, when files change.
  private static Signals.Request untilStopped(Signals signals, Assembly assembly, Duration interval)
      throws InterruptedException {
    while (true) {
      Optional<Signals.Request> asked =
          interval.isZero() ? Optional.of(signals.take()) : signals.take(interval);
      if (asked.isPresent() && asked.get() != Signals.Request.RELOAD) {
        return asked.get();
      }
      if (asked.isPresent() || assembly.filesChanged()) {
        assembly.reload();
      }
    }
  }
}
