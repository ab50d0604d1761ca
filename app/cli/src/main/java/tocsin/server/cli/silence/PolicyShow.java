package tocsin.server.cli.silence;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import tocsin.server.cli.command.Globals;
import tocsin.server.cli.command.TocsinApi;
import tocsin.server.cli.output.Table;
import tocsin.server.responses.SilencePolicyResponse;

/// `silence-policy`.
@Command(name = "silence-policy", description = "Show the silence policy and notices.")
public final class PolicyShow implements Callable<Integer> {
  private final Globals globals;

  public PolicyShow(Globals globals) {
    this.globals = globals;
  }

  @Override
  public Integer call() {
    JsonNode response = globals.own().get("/silence-policy");
    if (globals.wantsJson()) {
      globals.streams().out().print(response + "\n");
      return 0;
    }
    SilencePolicyResponse policy = TocsinApi.read(response, SilencePolicyResponse.class);
    var table = new Table("Setting", "Value");
    table.values("policy.max_duration", policy.maxDuration().orElse("none"));
    table.values("policy.comment_pattern", policy.commentPattern().orElse("none"));
    table.values("policy.reject_match_all", policy.rejectMatchAll());
    table.values("notices.created", policy.notifyCreated());
    table.values("notices.expiring_within", policy.notifyExpiringWithin().orElse("none"));
    table.print(globals.streams().out());
    return 0;
  }
}
