package tocsin.pipeline;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import tocsin.notify.Integration;
import tocsin.notify.Receiver;
import tocsin.oncall.DeadEnd;
import tocsin.oncall.OnCallConfig;
import tocsin.oncall.ReceiverGraph;
import tocsin.outbox.DeliveryPolicies;
import tocsin.problem.ProblemSettings;
import tocsin.routing.Route;

/// Gives [ReceiverGraph] the receivers and routes of a configuration.
public final class ConfiguredReach {
  private ConfiguredReach() {}

  /// From files alone, and so without overrides and the events of calendars.
  public static ReceiverGraph offline(
      List<Receiver> receivers, DeliveryPolicies terms, OnCallConfig onCall) {
    return ReceiverGraph.offline(integrations(receivers), terms, onCall);
  }

  /// The types of each receiver's integrations.
  public static Map<String, List<String>> integrations(List<Receiver> receivers) {
    return receivers.stream()
        .collect(
            Collectors.toMap(
                Receiver::name,
                each -> each.integrations().stream().map(Integration::name).toList()));
  }

  /// The receivers that routes name.
  public static Set<String> routed(Route tree) {
    var names = new TreeSet<String>();
    tree.walk(route -> names.add(route.receiver()));
    return names;
  }

  /// What is meant to notify a person and cannot. A start warns of each.
  public static List<DeadEnd> deadEnds(Route tree, ReceiverGraph reach, ProblemSettings problems) {
    return DeadEnd.of(reach, routed(tree), problems);
  }
}
