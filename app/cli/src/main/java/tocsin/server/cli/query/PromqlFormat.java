package tocsin.server.cli.query;

import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;
import tocsin.promql.ast.Pretty;
import tocsin.promql.parse.Parser;
import tocsin.promql.parse.ParserOptions;
import tocsin.server.cli.command.CommandException;
import tocsin.server.cli.command.Globals;

/// `promql format`: pretty-prints an expression.
@Command(name = "format", description = "Format a PromQL expression.")
public final class PromqlFormat implements Callable<Integer> {
  private final Globals globals;

  @Parameters(arity = "1", description = "The expression.")
  String query = "";

  public PromqlFormat(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    try {
      String text = Pretty.print(Parser.parse(query, ParserOptions.ALL));
      globals.streams().out().print(text + "\n");
      return 0;
    } catch (IllegalArgumentException e) {
      throw new CommandException(String.valueOf(e.getMessage()));
    }
  }
}
