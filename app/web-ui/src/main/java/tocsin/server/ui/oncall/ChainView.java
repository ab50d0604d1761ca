package tocsin.server.ui.oncall;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.oncall.ReceiverGraph;
import tocsin.server.api.tocsin.ReceiverSteps;
import tocsin.server.http.RequestScope;
import tocsin.server.member.services.ReceiverService;
import tocsin.server.responses.StepsResponse;
import tocsin.server.ui.page.Link;

/// Whom a receiver would page now, step by step.
record ChainView(String name, List<Step> steps) {
  record Step(StepsResponse.Step line) {
    String href() {
      return link(line.receiver());
    }

    boolean immediate() {
      return line.after().equals("0s");
    }

    String types() {
      return String.join(", ", line.integrations());
    }
  }

  /// The chains that the caller may see.
  ///
  /// @param schedule selects those that page it
  static List<ChainView> of(
      ReceiverService receivers, Optional<String> schedule, Instant now, int limit) {
    ReceiverGraph reach = receivers.reach();
    return receivers.names(RequestScope.current()).stream()
        .filter(name -> !reach.steps(name).isEmpty())
        .filter(
            name -> schedule.isEmpty() || reach.of(name, now).schedules().contains(schedule.get()))
        .map(name ->
            new ChainView(
                name,
                ReceiverSteps.of(receivers, name, Labels.EMPTY, now).stream()
                    .map(Step::new)
                    .toList()))
        .filter(chain -> !chain.steps().isEmpty())
        .limit(limit)
        .toList();
  }

  String href() {
    return link(name);
  }

  private static String link(String receiver) {
    return Link.to("receiver").with("name", receiver).toString();
  }
}
