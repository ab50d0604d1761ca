package tocsin.server.cli.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map.Entry;
import java.util.concurrent.Callable;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.ApiServer;
import tocsin.server.cli.command.ApiServer.Response;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.QueryString;
import tocsin.server.cli.output.Json;
import tocsin.storage.remote.QueryResponse;

/// Options and error handling shared by the subcommands that query a Prometheus API.
public abstract class PromQuery implements Callable<Integer> {
  private static final BigDecimal MILLIS = BigDecimal.valueOf(1_000);

  private final Globals globals;

  @Option(
      names = "--format",
      defaultValue = "promql",
      description = "Output format: promql or json.")
  String form = "promql";

  @Parameters(index = "0", description = "The server: http://host:port.")
  String server = "";

  PromQuery(Globals globals) {
    this.globals = globals;
  }

  /// Returns the data of a successful response.
  final JsonNode ask(String path, List<Entry<String, String>> parameters) {
    ApiServer http = globals.server(server);
    return successful(http.get(path + QueryString.of(parameters)), globals).data();
  }

  /// Reads a successful response and prints its warnings to standard error.
  public static QueryResponse successful(Response response, Globals globals) {
    QueryResponse body = response.asPrometheus();
    if (!body.isSuccess()) {
      String reason =
          body.error().isEmpty()
              ? "server answered " + response.status()
              : body.errorType() + ": " + body.error();
      throw new CommandException("query error: " + reason);
    }
    for (String warning : body.warnings()) {
      globals.streams().err().print("warning: " + warning + "\n");
    }
    return body;
  }

  final int print(JsonNode json, String text) {
    boolean asJson = form.equals("json") || globals.output.equals("json");
    String shown = asJson ? Json.text(json) : text;
    if (!shown.isEmpty()) {
      globals.streams().out().print(shown + "\n");
    }
    return 0;
  }

  /// Parses Unix seconds or RFC 3339.
  public static Instant time(String text) {
    try {
      return Instant.ofEpochMilli(new BigDecimal(text).multiply(MILLIS).longValue());
    } catch (NumberFormatException notSeconds) {
      try {
        return OffsetDateTime.parse(text).toInstant();
      } catch (DateTimeException e) {
        throw new CommandException("cannot parse \"" + text + "\" to a valid timestamp");
      }
    }
  }

  static String seconds(Instant time) {
    return BigDecimal.valueOf(time.toEpochMilli()).divide(MILLIS).toPlainString();
  }
}
