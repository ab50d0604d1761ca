package tocsin.server.teams;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tocsin.config.settings.Scopes;
import tocsin.labels.Scope;
import tocsin.notify.Receiver;
import tocsin.pipeline.PipelineConfig;
import tocsin.quota.Limit;
import tocsin.rules.RuleGroupSpec;

/// The names and amounts that the documents in force use, which decide whether another fits.
final class TeamAllocations {
  private static final String SERVER = "";
  private static final List<Limit> COUNTED = List.of(Limit.RULES, Limit.CONFIG_BYTES);

  /// The id of the document that has each name.
  private final Map<String, String> names = new HashMap<>();

  private final Map<Scope, Map<Limit, Long>> usage = new HashMap<>();

  /// Starts with the names in the server's own files.
  TeamAllocations(PipelineConfig routing, List<RuleGroupSpec> groups) {
    names(groups, routing.receivers(), routing.timeIntervals().keySet())
        .forEach(name -> names.put(name, SERVER));
  }

  void add(CompiledDocument document) {
    names(document).forEach(name -> names.putIfAbsent(name, document.document().id()));
    count(document, 1);
  }

  void remove(CompiledDocument document) {
    names(document).forEach(name -> names.remove(name, document.document().id()));
    count(document, -1);
  }

  private void count(CompiledDocument document, int sign) {
    document
        .document()
        .owner()
        .ifPresent(owner ->
            amounts(document)
                .forEach((limit, amount) ->
                    usage
                        .computeIfAbsent(owner, _ -> new HashMap<>())
                        .merge(limit, sign * amount, Long::sum)));
  }

  long used(Scope team, Limit limit) {
    return usage.getOrDefault(team, Map.of()).getOrDefault(limit, 0L);
  }

  /// A name of the document that something else has, as a message.
  Optional<String> conflict(CompiledDocument document) {
    String id = document.document().id();
    // An upload without a prefix replaces the server's routing, so it may reuse its names.
    boolean replaces =
        document.routing().filter(routing -> routing.source().prefix().isEmpty()).isPresent();
    return names(document).stream()
        .filter(name -> !names.getOrDefault(name, id).equals(id))
        .filter(name -> !(replaces && SERVER.equals(names.get(name))))
        .findFirst()
        .map(name -> "the " + name + " is already defined elsewhere");
  }

  /// The limit that the document would exceed in place of its previous version, as a message. A
  /// team that is above a limit can still make changes that use no more.
  Optional<String> excess(
      CompiledDocument document, Optional<CompiledDocument> previous, Scopes scopes) {
    String team = team(document, scopes).orElse(null);
    if (team == null) {
      return Optional.empty();
    }
    Scope owner = scopes.of(team);
    for (Limit limit : COUNTED) {
      long growth =
          amounts(document).getOrDefault(limit, 0L)
              - previous.map(old -> amounts(old).get(limit)).orElse(0L);
      if (growth > 0 && !scopes.limitsOf(team).allow(limit, used(owner, limit) + growth)) {
        return Optional.of(limit.exceeded(team, scopes.limitsOf(team).of(limit)));
      }
    }
    return Optional.empty();
  }

  /// Whether the document's team has a limit that counts it.
  static boolean isLimited(CompiledDocument document, Scopes scopes) {
    return team(document, scopes)
        .map(scopes::limitsOf)
        .filter(limits -> COUNTED.stream().anyMatch(limit -> limits.of(limit) > 0))
        .isPresent();
  }

  private static Optional<String> team(CompiledDocument document, Scopes scopes) {
    return document.document().owner().flatMap(owner -> owner.team(scopes.label()));
  }

  private static Map<Limit, Long> amounts(CompiledDocument document) {
    return Map.of(Limit.RULES, document.rules(), Limit.CONFIG_BYTES, document.bytes());
  }

  private static List<String> names(CompiledDocument document) {
    List<String> all =
        document
            .routing()
            .map(routing -> names(List.of(), routing.receivers(), routing.timeIntervals().keySet()))
            .orElseGet(() -> names(document.groups(), List.of(), List.of()));
    document.onCall().schedules().keySet().forEach(name -> all.add("schedule \"" + name + "\""));
    return all;
  }

  private static List<String> names(
      List<RuleGroupSpec> groups, List<Receiver> receivers, Iterable<String> intervals) {
    var all = new ArrayList<String>();
    groups.forEach(group -> all.add("rule group \"" + group.key() + "\""));
    receivers.forEach(receiver -> all.add("receiver \"" + receiver.name() + "\""));
    intervals.forEach(interval -> all.add("time interval \"" + interval + "\""));
    return all;
  }
}
