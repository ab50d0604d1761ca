package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Arguments;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;

/// `alert add`: posts an alert.
@Command(name = "add", description = "Add a new alert.")
public final class AlertAdd implements Callable<Integer> {
  private final Globals globals;

  @Option(names = "--generator-url", description = "URL of the alert's source.")
  @Nullable String generatorUrl;

  @Option(names = "--start", description = "Start time, in RFC 3339.")
  @Nullable String start;

  @Option(names = "--end", description = "End time, in RFC 3339.")
  @Nullable String end;

  @Option(names = "--annotation", description = "An annotation, key=value; repeatable.")
  List<String> annotations = List.of();

  @Parameters(arity = "0..*", description = "Labels, key=value.")
  List<String> labels = List.of();

  public AlertAdd(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    ObjectNode alert = Json.MAPPER.createObjectNode();
    alert.set(
        "labels",
        Arguments.labels(
            Arguments.matchers(labels, globals), "labels must be specified as key=value pairs"));
    alert.set("annotations", Arguments.annotations(annotations, globals));
    if (start != null) {
      alert.put("startsAt", Arguments.time(start).toString());
    }
    if (end != null) {
      alert.put("endsAt", Arguments.time(end).toString());
    }
    if (generatorUrl != null) {
      alert.put("generatorURL", generatorUrl);
    }
    globals.api().postAlerts(Json.MAPPER.createArrayNode().add(alert));
    return 0;
  }
}
