package tocsin.server.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.duration.DurationText;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

/// `query range`: by default the last five minutes in 250 steps.
@Command(name = "range", description = "Run a range query.")
public final class RangeQuery extends PromQuery {
  private static final Duration SPAN = Duration.ofMinutes(5);
  private static final long STEPS = 250;

  @Option(names = "--start", description = "Start time, in Unix seconds or RFC 3339.")
  @Nullable String start;

  @Option(names = "--end", description = "End time.")
  @Nullable String end;

  @Option(names = "--step", description = "Query resolution, such as 30s.")
  @Nullable String step;

  @Parameters(index = "1", description = "The expression.")
  String expression = "";

  public RangeQuery(Globals globals) {
    super(globals);
  }

  @Override
  public Integer call() {
    Instant to = end == null ? Instant.now() : time(end);
    Instant from = start == null ? to.minus(SPAN) : time(start);
    if (from.isAfter(to)) {
      throw new CommandException("start time is not before end time");
    }
    JsonNode data =
        ask(
            "/api/v1/query_range",
            List.of(
                Map.entry("query", expression),
                Map.entry("start", seconds(from)),
                Map.entry("end", seconds(to)),
                Map.entry("step", step(Duration.between(from, to)))));
    return print(data.path("result"), PromText.result(data));
  }

  private String step(Duration span) {
    if (step == null) {
      return "" + Math.max(1, span.toSeconds() / STEPS);
    }
    try {
      return new BigDecimal(step).toPlainString();
    } catch (NumberFormatException notSeconds) {
      try {
        Duration length = DurationText.parse(step);
        return BigDecimal.valueOf(length.toMillis(), 3).toPlainString();
      } catch (IllegalArgumentException e) {
        throw new CommandException(String.valueOf(e.getMessage()));
      }
    }
  }
}
