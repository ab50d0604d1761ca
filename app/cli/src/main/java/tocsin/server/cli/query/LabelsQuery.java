package tocsin.server.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.output.Output;

/// `query labels`: the values of a label.
@Command(name = "labels", description = "Run a labels query.")
public final class LabelsQuery extends PromQuery {
  @Option(names = "--match", description = "A selector; repeatable.")
  List<String> match = List.of();

  @Option(names = "--start", description = "Start time, in Unix seconds or RFC 3339.")
  @Nullable String start;

  @Option(names = "--end", description = "End time.")
  @Nullable String end;

  @Parameters(index = "1", description = "The label's name.")
  String name = "";

  public LabelsQuery(Globals globals) {
    super(globals);
  }

  @Override
  public Integer call() {
    JsonNode data =
        ask(
            "/api/v1/label/" + QueryString.encode(name) + "/values",
            SeriesQuery.parameters(match, start, end));
    return print(
        data, Output.list(data).stream().map(JsonNode::asText).collect(Collectors.joining("\n")));
  }
}
