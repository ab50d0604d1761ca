package tocsin.benchmarks.promql;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/// One entry of a group's evaluation history.
///
/// @param late in seconds
record Slot(String group, Instant due, String member, String outcome, double late) {

  static List<Slot> read(Server server) throws IOException, InterruptedException {
    String body = server.get("/api/tocsin/v1/rules/evaluations?rule=none");
    var slots = new ArrayList<Slot>();
    for (JsonNode group : new ObjectMapper().readTree(body).required("groups")) {
      for (JsonNode slot : group.required("iterations")) {
        slots.add(
            new Slot(
                group.required("name").asText(),
                Instant.parse(slot.required("due").asText()),
                slot.required("member").asText(),
                slot.required("outcome").asText(),
                slot.required("lateness").asDouble()));
      }
    }
    return slots;
  }
}
