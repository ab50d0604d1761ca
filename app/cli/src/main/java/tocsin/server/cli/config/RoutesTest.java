package tocsin.server.cli.config;

import java.io.PrintStream;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.labels.Labels;
import tocsin.labels.LabelsBuilder;
import tocsin.labels.MatchType;
import tocsin.labels.Matcher;
import tocsin.routing.Route;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

/// `config routes test`: which receivers an alert of these labels reaches.
@Command(name = "test", description = "Show the receivers that a label set is routed to.")
public final class RoutesTest implements Callable<Integer> {
  private final Globals globals;

  @Mixin RouteSource source = new RouteSource();

  @Option(
      names = "--verify.receivers",
      description = "Comma-separated list of the expected receivers.")
  String expected = "";

  @Option(names = "--tree", description = "Draw the routes that match.")
  boolean tree;

  @Parameters(arity = "0..*", description = "Labels, key=value.")
  List<String> labels = List.of();

  public RoutesTest(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    Route root = source.read(globals);
    Labels alert = labels();
    PrintStream out = globals.streams().out();
    if (tree) {
      out.print("Matching routes:\n" + RouteTree.matching(root, alert) + "\n\n");
    }
    List<String> receivers = root.match(alert).stream().map(Route::receiver).toList();
    out.print(String.join(",", receivers) + "\n");
    if (!expected.isEmpty() && !Arguments.words(expected).equals(receivers)) {
      out.print("WARNING: Expected receivers did not match resolved receivers.\n");
      return 1;
    }
    return 0;
  }

  private Labels labels() {
    var builder = new LabelsBuilder();
    for (String text : labels) {
      Matcher matcher;
      try {
        matcher = globals.matcher(text);
      } catch (IllegalArgumentException e) {
        throw new CommandException("Failed to parse labels: " + e.getMessage() + "\n");
      }
      if (matcher.type() != MatchType.EQUAL) {
        throw new CommandException(
            "Failed to parse labels: labels must be specified as key=value pairs\n");
      }
      builder.set(matcher.name(), matcher.value());
    }
    return builder.build();
  }
}
