package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.config.ScheduleSyntax;
import tocsin.labels.Matcher;
import tocsin.labels.MatcherText;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.AuthorOption;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;

/// `recurring-silence add`.
@Command(name = "add", description = "Add or replace a recurring silence.")
public final class RecurringAdd implements Callable<Integer> {
  private final Globals globals;

  @Option(names = "--name", required = true, description = "Unique name.")
  String name = "";

  @Mixin AuthorOption author = new AuthorOption();

  @Option(
      names = {"-c", "--comment"},
      description = "Reason for the silence.")
  String comment = "";

  @Option(names = "--times", split = ",", description = "Times of day, such as 02:00-04:00.")
  List<String> times = List.of();

  @Option(names = "--weekdays", split = ",", description = "Days, such as monday:friday.")
  List<String> weekdays = List.of();

  @Option(
      names = "--days-of-month",
      split = ",",
      description = "Days, such as 1:7; -1 is the last.")
  List<String> daysOfMonth = List.of();

  @Option(names = "--months", split = ",", description = "Months, such as january:march.")
  List<String> months = List.of();

  @Option(names = "--years", split = ",", description = "Years, such as 2030:2032.")
  List<String> years = List.of();

  @Option(names = "--location", description = "Time zone, such as Europe/Berlin. Default: UTC.")
  String location = "";

  @Option(
      names = "--time-intervals",
      description = "The schedule as YAML, instead of the other time flags.")
  String timeIntervals = "";

  @Option(names = "--replace", description = "Replace a recurring silence with this name.")
  boolean replace;

  @Parameters(arity = "1..*", description = "Matchers; all must match.")
  List<String> matchers = List.of();

  public RecurringAdd(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    ObjectNode body =
        Json.MAPPER
            .createObjectNode()
            .put("name", name)
            .put("createdBy", author.name())
            .put("comment", comment)
            .put("replace", replace);
    var list = body.putArray("matchers");
    List<Matcher> read = Arguments.matchers(matchers, globals);
    SilenceAdd.warnOfContradictions(read, globals);
    read.forEach(each -> list.add(MatcherText.of(each)));
    body.set("timeIntervals", schedule());
    globals.own().post("/recurring-silences", body);
    globals.streams().out().print(name + "\n");
    return 0;
  }

  private JsonNode schedule() {
    ObjectNode flags = intervalOfFlags();
    if (flags.isEmpty() == timeIntervals.isEmpty()) {
      throw new CommandException(
          "give either --time-intervals, or flags such as --times and --weekdays");
    }
    try {
      return Json.MAPPER.valueToTree(
          ScheduleSyntax.tree(
              ScheduleSyntax.parse(flags.isEmpty() ? timeIntervals : flags.toString())));
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }

  private ObjectNode intervalOfFlags() {
    ObjectNode interval = Json.MAPPER.createObjectNode();
    Map.of("weekdays", weekdays, "days_of_month", daysOfMonth, "months", months, "years", years)
        .forEach((key, ranges) ->
            ranges.forEach(range -> interval.withArrayProperty(key).add(range.strip())));
    for (String range : times) {
      String[] ends = range.strip().split("-", -1);
      if (ends.length != 2 || ends[0].compareTo(ends[1]) >= 0) {
        throw new CommandException(
            "--times: expected HH:MM-HH:MM within one day; write a night as"
                + " 22:00-24:00,00:00-06:00");
      }
      interval
          .withArrayProperty("times")
          .addObject()
          .put("start_time", ends[0])
          .put("end_time", ends[1]);
    }
    return location.isEmpty() ? interval : interval.put("location", location);
  }
}
