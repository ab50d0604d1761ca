package tocsin.server.cli.silence;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.files.TextFiles;
import tocsin.server.cli.command.AlertmanagerApi;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.CommandFiles;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.output.Json;

/// `silence import`: creates the silences that `silence query -o json` printed. Unknown ids are
/// created as new silences, and one failure does not stop the rest.
@Command(name = "import", description = "Import silences.")
public final class SilenceImport implements Callable<Integer> {
  private final Globals globals;

  @Option(
      names = {"-f", "--force"},
      description = "Create new silences even if they exist.")
  boolean force;

  @Option(
      names = {"-w", "--worker"},
      defaultValue = "8",
      description = "Number of concurrent requests.")
  int workers = 8;

  @Parameters(arity = "0..1", description = "File to import (default: standard input).")
  @Nullable Path file;

  public SilenceImport(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() throws InterruptedException {
    List<JsonNode> silences = read();
    AlertmanagerApi api = globals.api();
    int failures = 0;
    try (ExecutorService pool = Executors.newFixedThreadPool(Math.max(1, workers))) {
      var sent = new ArrayList<Future<String>>();
      for (JsonNode silence : silences) {
        sent.add(pool.submit(() -> send(api, silence)));
      }
      for (int i = 0; i < sent.size(); i++) {
        failures += output(sent.get(i), silences.get(i).path("id").asText()) ? 0 : 1;
      }
    }
    if (failures > 0) {
      throw new CommandException(
          "couldn't import %d out of %d silences".formatted(failures, silences.size()));
    }
    return 0;
  }

  /// Reads every list, because the output of several queries may have been appended to one file.
  private List<JsonNode> read() {
    try {
      String text = file == null ? CommandFiles.text(globals.streams().in()) : TextFiles.read(file);
      var silences = new ArrayList<JsonNode>();
      try (JsonParser parser = Json.MAPPER.createParser(text)) {
        JsonToken next = parser.nextToken();
        do {
          if (next != JsonToken.START_ARRAY) {
            throw new CommandException(
                "couldn't unmarshal input data, is it JSON?: expected a list of"
                    + " silences"
                    + (silences.isEmpty()
                        ? ""
                        : " on line " + parser.currentLocation().getLineNr()));
          }
          JsonNode list = Json.MAPPER.readTree(parser);
          list.forEach(silences::add);
          next = parser.nextToken();
        } while (next != null);
      }
      return silences;
    } catch (JsonProcessingException e) {
      throw new CommandException("couldn't unmarshal input data, is it JSON?: " + describe(e));
    } catch (IOException e) {
      throw new CommandException("cannot read " + file + ": " + e.getMessage());
    }
  }

  private String send(AlertmanagerApi api, JsonNode given) {
    ObjectNode silence = Json.MAPPER.createObjectNode();
    given.properties().forEach(each -> silence.set(each.getKey(), each.getValue()));
    silence.remove(List.of("status", "updatedAt"));
    if (force) {
      silence.remove("id");
    }
    try {
      return api.postSilence(silence);
    } catch (AlertmanagerApi.ApiError e) {
      if (e.status() != 404 || force) {
        throw e;
      }
      silence.remove("id");
      return api.postSilence(silence);
    }
  }

  private boolean output(Future<String> sent, String id) throws InterruptedException {
    try {
      globals.streams().out().print(sent.get() + "\n");
      return true;
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      globals
          .streams()
          .err()
          .print("Error adding silence id='" + id + "': " + cause.getMessage() + "\n");
      return false;
    }
  }

  private static String describe(JsonProcessingException e) {
    String cause = String.valueOf(e.getOriginalMessage());
    boolean isComment = cause.contains("character ('/'") || cause.contains("character ('#'");
    return (e.getLocation() == null ? "" : "line " + e.getLocation().getLineNr() + ": ")
        + (isComment ? "JSON does not allow comments" : cause);
  }
}
