package tocsin.server.cli.alert;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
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
import tocsin.server.responses.PageResponse;

/// `page`: pages somebody by hand, or lists who has answered.
@Command(
    name = "page",
    description =
        "Page a receiver, a person or a schedule until somebody acknowledges; without arguments,"
            + " list the pages.")
public final class PageCommand implements Callable<Integer> {
  private static final String PATH = "/pages";

  private final Globals globals;

  @Mixin AuthorOption author = new AuthorOption();

  @Option(names = "--note", description = "What you need from them.")
  String note = "";

  @Parameters(
      index = "0",
      arity = "0..1",
      description = "The name of a receiver, a person or a schedule.")
  String receiver = "";

  @Parameters(
      index = "1..*",
      arity = "0..*",
      description = "The alert that it is about: a fingerprint, or matchers.")
  List<String> alerts = List.of();

  public PageCommand(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode pages =
        receiver.isEmpty() && note.isEmpty()
            ? globals.own().get(PATH)
            : Json.MAPPER.createArrayNode().add(send());
    if (globals.wantsJson()) {
      globals.format().json(pages);
      return 0;
    }
    var table = new Table("Fingerprint", "Receiver", "By", "At", "Note", "Answered by");
    for (PageResponse page : TocsinApi.readAll(pages, PageResponse.class)) {
      table.values(
          page.fingerprint(),
          page.receiver(),
          page.createdBy(),
          page.createdAt(),
          page.note(),
          page.answeredBy());
    }
    table.print(globals.streams().out());
    return 0;
  }

  private JsonNode send() {
    if (receiver.isEmpty() || note.isBlank()) {
      throw new CommandException(
          "expected a receiver and a note, as in: tocsin page database --note='Is it up?'");
    }
    ObjectNode asked =
        alerts.isEmpty() ? Json.MAPPER.createObjectNode() : AckCommands.about(alerts, globals);
    return globals
        .own()
        .post(
            PATH,
            asked.put("receiver", receiver).put("createdBy", author.name()).put("note", note));
  }
}
