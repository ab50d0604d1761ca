package tocsin.server.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import tocsin.server.responses.ApiJson;
import tocsin.server.responses.InboxResponse;

/// Prints changes of rule state, and the notifications that the built-in receiver gets.
final class Narrator {
  private final DemoClient client;
  private final Map<String, String> states = new HashMap<>();
  private Set<InboxResponse> reported = Set.of();

  Narrator(DemoClient client) {
    this.client = client;
  }

  void report() throws IOException, InterruptedException {
    for (JsonNode group :
        client.get("/api/v1/rules?type=alert&exclude_alerts=true").at("/data/groups")) {
      for (JsonNode rule : group.path("rules")) {
        reportState(rule.path("name").asText(), rule.path("state").asText());
      }
    }
    List<InboxResponse> inbox =
        List.of(
            ApiJson.MAPPER.treeToValue(client.get("/api/tocsin/v1/inbox"), InboxResponse[].class));
    for (InboxResponse each : inbox.reversed()) {
      if (!reported.contains(each)) {
        client.print(
            "notified %s: %s is %s".formatted(each.receiver(), each.title(), each.status()));
      }
    }
    reported = Set.copyOf(inbox);
  }

  private void reportState(String name, String state) {
    String before = states.put(name, state);
    if (state.equals("inactive") && "firing".equals(before)) {
      client.print("resolved " + name);
    } else if (!state.equals(before) && (state.equals("pending") || state.equals("firing"))) {
      client.print("%-8s %s".formatted(state, name));
    }
  }
}
