package tocsin.server.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Map.Entry;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Output;

/// `query series`.
@Command(name = "series", description = "Run a series query.")
public final class SeriesQuery extends PromQuery {
  @Option(names = "--match", required = true, description = "A selector; repeatable.")
  List<String> match = List.of();

  @Option(names = "--start", description = "Start time, in Unix seconds or RFC 3339.")
  @Nullable String start;

  @Option(names = "--end", description = "End time.")
  @Nullable String end;

  public SeriesQuery(Globals globals) {
    super(globals);
  }

  @Override
  public Integer call() {
    JsonNode data = ask("/api/v1/series", parameters(match, start, end));
    return print(
        data, Output.list(data).stream().map(PromText::metric).collect(Collectors.joining("\n")));
  }

  static List<Entry<String, String>> parameters(
      List<String> match, @Nullable String start, @Nullable String end) {
    List<Entry<String, String>> parameters = new ArrayList<>();
    match.forEach(each -> parameters.add(Map.entry("match[]", each)));
    if (start != null) {
      parameters.add(Map.entry("start", seconds(time(start))));
    }
    if (end != null) {
      parameters.add(Map.entry("end", seconds(time(end))));
    }
    return parameters;
  }
}
