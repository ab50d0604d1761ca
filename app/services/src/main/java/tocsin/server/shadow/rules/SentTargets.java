package tocsin.server.shadow.rules;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tocsin.labels.Labels;
import tocsin.promql.ast.Aggregator;
import tocsin.promql.ast.Expr;
import tocsin.promql.ast.Printer;

/// What the `up` series in a group's storage say about a server's samples.
///
/// @param areAwaited whether the server has targets to send, and Tocsin has not had all of them for
///   long enough to compare anything
/// @param constant the server's external labels that every target in Tocsin has. Rules need no
///   setting for these
record SentTargets(boolean areAwaited, Labels constant) {
  static final SentTargets UNKNOWN = new SentTargets(false, Labels.EMPTY);

  /// Blocks.
  static SentTargets of(Round round, RulePair.Ours rule, Server server) throws IOException {
    if (!round.local().readsEmbeddedStore(rule.group().spec())) {
      return UNKNOWN;
    }
    Series.Source storage = round.local().storageOf(rule.group().spec());
    Labels external = server.labelling().external().without(rule.source().toMap().keySet());
    String bySender =
        Printer.print(
            new Expr.Aggregate(
                Aggregator.COUNT,
                round.local().parse("last_over_time(up{job!='tocsin'}[1h])"),
                Optional.empty(),
                new Expr.Grouping(false, List.copyOf(external.toMap().keySet())),
                0));
    Labels constant = Labels.EMPTY;
    List<Series> senders = storage.query(bySender, round.settled());
    if (!senders.isEmpty()) {
      constant = external;
      for (Series sender : senders) {
        constant = constant.sharedWith(sender.labels());
      }
    }
    // Targets are scraped one after the other, about once in a group's interval.
    Instant roundsAgo = round.settled().minus(rule.group().interval().multipliedBy(2));
    boolean hasArrived =
        storage.query(bySender, roundsAgo).stream()
            .anyMatch(sender -> Round.mayComeFrom(server, sender.labels()));
    return new SentTargets(!hasArrived && sendsTargets(server, round.settled()), constant);
  }

  private static boolean sendsTargets(Server server, Instant at) throws IOException {
    List<Series> targets = server.storage().query("topk(1, up)", at);
    if (targets.isEmpty()) {
      return false;
    }
    List<Optional<Labels>> written = server.labelling().written(targets.getFirst().labels());
    return written.isEmpty() || written.stream().anyMatch(Optional::isPresent);
  }
}
