package tocsin.server.cli.configs;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.rules.QueryLanguage;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.TerminalStream;
import tocsin.server.cli.rules.Features;
import tocsin.server.cli.rules.RuleSyntax;
import tocsin.server.configs.Differences;

/// What makes the stored groups equal to those of a folder.
///
/// @param otherNamespaces those that are stored, are not in the folder and stay
record SyncPlan(List<Step> steps, int unchanged, SortedSet<String> otherNamespaces) {
  /// The arguments of `rules diff` and `rules sync`.
  static final class Source {
    @Parameters(paramLabel = "FOLDER", description = "A folder with rule files.")
    Path folder = Path.of("");

    @Option(
        names = "--prune",
        description = "Also delete the namespaces that the folder does not have.")
    boolean prune;

    SyncPlan plan(Globals globals, ConfigClient client) {
      PrintStream err = globals.streams().err();
      SortedMap<GroupName, String> wanted =
          RuleFolder.read(
              folder,
              RuleSyntax.forAnyStorage(Features.parser(globals.features()), QueryLanguage.PROMQL),
              text -> err.print("Warning: " + TerminalStream.oneLine(text) + "\n"));
      return of(client.groups(), wanted, prune);
    }
  }

  /// A change to one group. An empty text means that it does not exist.
  record Step(GroupName name, String before, String after) {
    String action() {
      return before.isEmpty() ? "create" : after.isEmpty() ? "delete" : "update";
    }

    String difference() {
      return Differences.of(name.toString(), before, after).stream()
          .map(line -> line + "\n")
          .collect(Collectors.joining());
    }
  }

  private static SyncPlan of(
      SortedMap<GroupName, String> stored, SortedMap<GroupName, String> wanted, boolean prune) {
    var steps = new ArrayList<Step>();
    wanted.forEach((name, text) -> {
      if (!text.equals(stored.get(name))) {
        steps.add(new Step(name, stored.getOrDefault(name, ""), text));
      }
    });
    int unchanged = wanted.size() - steps.size();
    Set<String> own =
        wanted.keySet().stream().map(GroupName::namespace).collect(Collectors.toSet());
    var others = new TreeSet<String>();
    stored.forEach((name, text) -> {
      if (!prune && !own.contains(name.namespace())) {
        others.add(name.namespace());
      } else if (!wanted.containsKey(name)) {
        steps.add(new Step(name, text, ""));
      }
    });
    return new SyncPlan(steps, unchanged, others);
  }

  /// The number of steps with an action.
  long count(String action) {
    return steps.stream().filter(step -> step.action().equals(action)).count();
  }

  JsonNode json() {
    ObjectNode plan = Json.MAPPER.createObjectNode().put("unchanged", unchanged);
    ArrayNode changes = plan.putArray("changes");
    steps.forEach(step ->
        changes
            .addObject()
            .put("action", step.action())
            .put("namespace", step.name().namespace())
            .put("group", step.name().group())
            .put("diff", step.difference()));
    otherNamespaces.forEach(plan.putArray("otherNamespaces")::add);
    return plan;
  }

  void noteOtherNamespaces(PrintStream err) {
    if (!otherNamespaces.isEmpty()) {
      err.print(
          "Note: these namespaces are not in the folder, and stay without --prune: "
              + TerminalStream.oneLine(String.join(", ", otherNamespaces))
              + "\n");
    }
  }
}
