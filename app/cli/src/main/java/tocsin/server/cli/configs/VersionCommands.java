package tocsin.server.cli.configs;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Output;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.DiffResponse;
import tocsin.server.responses.IdResponse;
import tocsin.server.responses.VersionsResponse;

/// `history`, `changes` and `rollback`, for a rule group and for the Alertmanager configuration.
public final class VersionCommands {
  private VersionCommands() {}

  /// Adds the subcommands to `rules`.
  public static CommandLine addForRules(CommandLine parent, Globals globals) {
    return add(parent, globals, Group::new, "a stored rule group");
  }

  /// Adds the subcommands to `config`.
  public static CommandLine addForAlertmanager(CommandLine parent, Globals globals) {
    return add(parent, globals, Alertmanager::new, "the uploaded configuration");
  }

  private static CommandLine add(
      CommandLine parent, Globals globals, Supplier<Document> kind, String what) {
    add(parent, new Versions(globals, kind.get()), "List the versions of " + what + ".");
    add(
        parent,
        new Changes(globals, kind.get()),
        "Show the difference between two versions of " + what + ".");
    add(parent, new Rollback(globals, kind.get()), "Restore an earlier version of " + what + ".");
    return parent;
  }

  private static void add(CommandLine parent, Base command, String description) {
    var line = new CommandLine(command).addMixin("document", command.document);
    line.getCommandSpec().usageMessage().description(description);
    parent.addSubcommand(line);
  }

  /// The arguments that name a document.
  private interface Document {
    String path();

    List<Map.Entry<String, String>> parameters();
  }

  private static final class Group implements Document {
    @Parameters(index = "0", paramLabel = "NAMESPACE", description = "The group's namespace.")
    String namespace = "";

    @Parameters(index = "1", paramLabel = "GROUP", description = "The group's name.")
    String group = "";

    @Override
    public String path() {
      return "rules";
    }

    @Override
    public List<Map.Entry<String, String>> parameters() {
      return List.of(Map.entry("namespace", namespace), Map.entry("group", group));
    }
  }

  @Command
  private static final class Alertmanager implements Document {
    @Override
    public String path() {
      return "alertmanager";
    }

    @Override
    public List<Map.Entry<String, String>> parameters() {
      return List.of();
    }
  }

  private abstract static class Base implements Callable<Integer> {
    final Globals globals;
    final Document document;

    @Mixin ConfigClient.TenantFlag tenant = new ConfigClient.TenantFlag();

    Base(Globals globals, Document document) {
      this.globals = globals;
      this.document = document;
    }

    /// Calls the server, and prints its response as JSON or with `print`.
    <T> int run(
        String method,
        String route,
        Map<String, String> further,
        Class<T> type,
        BiConsumer<T, PrintStream> print) {
      Output output = globals.format();
      var parameters = new ArrayList<>(document.parameters());
      parameters.addAll(further.entrySet());
      JsonNode response =
          new ConfigClient(globals, tenant)
              .versions(method, document.path() + "/" + route, parameters);
      if (globals.wantsJson()) {
        output.json(response);
      } else {
        print.accept(TocsinApi.read(response, type), globals.streams().out());
      }
      return 0;
    }
  }

  @Command(name = "history")
  private static final class Versions extends Base {
    Versions(Globals globals, Document document) {
      super(globals, document);
    }

    @Override
    public Integer call() {
      return run("Get", "versions", Map.of(), VersionsResponse.class, Versions::print);
    }

    private static void print(VersionsResponse response, PrintStream out) {
      var table = new Table("Version", "Time", "Author", "Change");
      for (VersionsResponse.Version version : response.versions()) {
        table.values(
            version.id(),
            version.time(),
            version.author(),
            (version.deleted() ? "deleted" : "saved")
                + (version.concurrent() ? ", unaware of the version below" : ""));
      }
      table.print(out);
    }
  }

  @Command(name = "changes")
  private static final class Changes extends Base {
    @Option(
        names = "--from",
        paramLabel = "VERSION",
        description = "The old version (default: the one before the new).")
    String from = "";

    @Option(
        names = "--to",
        paramLabel = "VERSION",
        description = "The new version (default: the current one).")
    String to = "";

    Changes(Globals globals, Document document) {
      super(globals, document);
    }

    @Override
    public Integer call() {
      return run(
          "Get",
          "diff",
          Map.of("from", from, "to", to),
          DiffResponse.class,
          (response, out) -> out.print(response.diff()));
    }
  }

  @Command(name = "rollback")
  private static final class Rollback extends Base {
    @Option(
        names = "--to",
        required = true,
        paramLabel = "VERSION",
        description = "The version to restore.")
    String to = "";

    Rollback(Globals globals, Document document) {
      super(globals, document);
    }

    @Override
    public Integer call() {
      return run(
          "Post",
          "rollback",
          Map.of("version", to),
          IdResponse.class,
          (response, out) -> out.print("Restored " + to + " as version " + response.id() + "\n"));
    }
  }
}
