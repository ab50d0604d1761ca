package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.responses.CountResponse;
import tocsin.server.responses.NameResponse;

/// `resolve`: ends the alerts of a sender that will not end them.
@Command(name = "resolve", description = "End alerts of event senders.")
public final class ResolveCommand implements Callable<Integer> {
  /// A flood has tens of thousands of alerts.
  private static final Duration EXTRA_TIMEOUT = Duration.ofMinutes(2);

  private final Globals globals;

  @Parameters(arity = "1..*", description = "A fingerprint, or matchers; all must match.")
  private List<String> alerts = List.of();

  public ResolveCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    List<Map.Entry<String, String>> selection = AlertSelection.parameters(alerts, globals);
    boolean isOne = selection.getFirst().getKey().equals("fingerprint");
    String path =
        isOne
            ? "/events/" + alerts.getFirst().toLowerCase(Locale.ROOT) + "/resolve"
            : "/events/resolve" + QueryString.of(selection);
    JsonNode ended = globals.own().postSlow(path, EXTRA_TIMEOUT);
    if (globals.wantsJson()) {
      globals.format().json(ended);
      return 0;
    }
    String text =
        isOne
            ? "Resolved: " + TocsinApi.read(ended, NameResponse.class).name()
            : "Resolved alerts: " + TocsinApi.read(ended, CountResponse.class).alerts();
    globals.streams().out().print(text + "\n");
    return 0;
  }
}
