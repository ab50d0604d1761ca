package tocsin.server.member.rules;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import tocsin.cluster.PeerChannel;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.rules.RuleAlert;
import tocsin.rules.RuleAlertKey;
import tocsin.rules.RuleGroupView;
import tocsin.rules.RuleGroupView.RuleView;
import tocsin.rules.RuleStateSchema;
import tocsin.rules.schedule.RuleManager;
import tocsin.server.member.environment.Environment;

/// Asks the owners of groups for the current values and annotations of their alerts, when somebody
/// reads them. Evaluations do not replicate a change of only those. Thread-safe.
final class OwnerValues {
  /// How long a reader waits before it gets the replicated values.
  private static final Duration WAIT = Duration.ofSeconds(1);

  /// A request that times out renews its connection, which a busy owner should not cause.
  private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

  /// An answer ends with the alert that takes it past this size.
  private static final int ANSWER_BYTES = 4 << 20;

  private static final int VERSION = 1;

  private final Optional<PeerChannel> channel;
  private final Environment environment;
  private final Executor io;

  /// Starts to answer peers.
  OwnerValues(
      RuleManager rules, Optional<PeerChannel> channel, Environment environment, Executor io) {
    this.channel = channel;
    this.environment = environment;
    this.io = io;
    channel.ifPresent(peers ->
        peers.serve(request -> {
          var fields = new FieldReader(request, VERSION);
          return rules.alertsOf(fields.list(fields::text)).thenApplyAsync(OwnerValues::encode, io);
        }));
  }

  /// The same groups, with the values that their owners give in time.
  List<RuleGroupView> of(List<RuleGroupView> groups) throws InterruptedException {
    var answers = new ArrayList<CompletableFuture<Map<RuleAlertKey, RuleAlert>>>();
    channel.ifPresent(
        peers -> peers.peers().forEach(peer -> answers.add(ask(peers, peer, groups))));
    var _ =
        environment.await(CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new)), WAIT);
    var current = new HashMap<RuleAlertKey, RuleAlert>();
    answers.forEach(answer -> current.putAll(answer.getNow(Map.of())));
    if (current.isEmpty()) {
      return groups;
    }
    return groups.stream()
        .map(group -> group.with(group.rules().stream().map(rule -> with(rule, current)).toList()))
        .toList();
  }

  /// The rules with the fewest alerts go first, so that a flood does not crowd them out.
  private CompletableFuture<Map<RuleAlertKey, RuleAlert>> ask(
      PeerChannel peers, String peer, List<RuleGroupView> groups) {
    List<String> rules =
        groups.stream()
            .filter(group -> group.owner().filter(owner -> owner.member().equals(peer)).isPresent())
            .flatMap(group -> group.rules().stream())
            .filter(rule -> !rule.alerts().isEmpty())
            .sorted(Comparator.comparingInt(rule -> rule.alerts().size()))
            .map(RuleView::key)
            .toList();
    if (rules.isEmpty()) {
      return CompletableFuture.completedFuture(Map.of());
    }
    var request = new FieldWriter(VERSION);
    return peers
        .request(peer, request.list(rules, request::text).bytes(), REQUEST_TIMEOUT)
        .thenApplyAsync(answer -> decode(rules, answer), io)
        .exceptionally(_ -> Map.of());
  }

  /// A change of state is left to replication, which also brings the state of the rule.
  private static RuleView with(RuleView rule, Map<RuleAlertKey, RuleAlert> current) {
    var alerts = new ArrayList<RuleAlert>(rule.alerts().size());
    for (RuleAlert known : rule.alerts()) {
      RuleAlert owners = current.get(new RuleAlertKey(rule.key(), known.labels().fingerprint()));
      alerts.add(owners != null && owners.state().equals(known.state()) ? owners : known);
    }
    return rule.with(alerts);
  }

  private static byte[] encode(List<List<RuleAlert>> byRule) {
    var answer = new FieldWriter(VERSION);
    for (int rule = 0; rule < byRule.size(); rule++) {
      for (RuleAlert alert : byRule.get(rule)) {
        if (answer.length() < ANSWER_BYTES) {
          answer.number(rule).block(RuleStateSchema.MAP.values().encode(alert));
        }
      }
    }
    return answer.bytes();
  }

  private static Map<RuleAlertKey, RuleAlert> decode(List<String> rules, byte[] answer) {
    var fields = new FieldReader(answer, VERSION);
    var alerts = new HashMap<RuleAlertKey, RuleAlert>();
    while (fields.hasMore()) {
      String rule = rules.get((int) fields.number());
      RuleAlert alert = RuleStateSchema.MAP.values().decode(fields.block());
      alerts.put(new RuleAlertKey(rule, alert.labels().fingerprint()), alert);
    }
    return alerts;
  }
}
