package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tocsin.server.cli.command.AuthorOption;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Json;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.NoteResponse;

/// `note`: adds a note to alerts, or lists the notes.
@Command(
    name = "note",
    description = "Add a note to firing alerts; without arguments, list the notes.")
public final class NoteCommand implements Callable<Integer> {
  private static final String PATH = "/notes";

  private final Globals globals;

  @Mixin AuthorOption author = new AuthorOption();

  @Option(
      names = {"-c", "--comment", "--note"},
      description = "The note.")
  String text = "";

  @Option(names = "--group", description = "Add it to all alerts of their groups.")
  boolean group;

  @Parameters(arity = "0..*", description = "A fingerprint, or matchers; all must match.")
  List<String> alerts = List.of();

  public NoteCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode notes =
        alerts.isEmpty() && text.isEmpty() && !group
            ? globals.own().get(PATH)
            : Json.MAPPER.createArrayNode().add(add());
    if (globals.wantsJson()) {
      globals.format().json(notes);
      return 0;
    }
    var table = new Table("By", "At", "Note", "Alerts", "Labels");
    for (NoteResponse note : TocsinApi.readAll(notes, NoteResponse.class)) {
      table.values(
          note.createdBy(),
          note.createdAt(),
          note.text(),
          note.alertCount(),
          new TreeMap<>(note.labels()));
    }
    table.print(globals.streams().out());
    return 0;
  }

  private JsonNode add() {
    if (text.isBlank()) {
      throw new CommandException(
          "expected the note, as in: tocsin note DiskFull --note='Deleting old logs'");
    }
    return globals
        .own()
        .post(
            PATH,
            AckCommands.about(alerts, globals)
                .put("createdBy", author.name())
                .put("text", text)
                .put("group", group));
  }
}
