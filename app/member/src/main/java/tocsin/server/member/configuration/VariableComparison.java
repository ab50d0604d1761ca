package tocsin.server.member.configuration;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import tocsin.config.variables.LabelVariables;
import tocsin.loop.EventLoop;
import tocsin.replica.ReplicatedMap;
import tocsin.replica.Replication;
import tocsin.server.member.configuration.VariablesSchema.Announcement;
import tocsin.server.member.configuration.VariablesSchema.Decision;
import tocsin.server.member.configuration.VariablesSchema.Variable;

/// Finds the environment variables in labels that differ between members. They must stay as text,
/// or an alert would be a new one whenever its rule moves. Confined to its loop.
///
/// Each member announces a hash of each value, with the greatest [Decision] that it knows. Every
/// change of a decision changes the labels of alerts, so only evidence changes it, and never the
/// absence of a member:
///
/// | Decision | Becomes | When |
/// |---|---|---|
/// | none | differs | two live members have different values |
/// | none, or differs | equal | all live members, at least two, and the absent ones have one value |
/// | equal | differs | live members have had different values for [#LONGEST_ROLLOUT] |
///
/// A member on which a variable is unset or empty has no vote against those that have a value.
///
/// Without a decision, a variable is expanded. It is assumed to differ if its name says so, or if a
/// peer's release leaves it as text.
public final class VariableComparison {
  /// While a value that was equal is being changed, its text would match no route. A longer time
  /// repeats more pages if the values are meant to stay different.
  static final Duration LONGEST_ROLLOUT = Duration.ofHours(1);

  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration RENEW_INTERVAL = Duration.ofHours(6);

  private final ReplicatedMap<String, Announcement> announcements;
  private final EventLoop loop;
  private final Cluster cluster;
  private final Consumer<Set<String>> listener;
  private final Map<String, Instant> unequalSince = new HashMap<>();

  /// The variables that this member did not have before it started.
  private final Set<String> added = new TreeSet<>();

  private Map<String, Long> digests;
  private Set<String> differing = Set.of();
  private boolean started;

  /// What the comparison needs to know of the members.
  public interface Cluster {
    String self();

    /// The live members other than this one.
    List<String> peers();

    /// Whether as many peers are live as are configured.
    boolean isComplete();

    /// Receives whether this member lacks a variable for which a live peer has a value.
    void lacksVariable(boolean lacks);
  }

  /// Announces this member's variables.
  ///
  /// @param isFirstStart whether no process has run on this member's data before
  /// @param values by reference; empty for a variable that is not set
  /// @param listener receives the references that differ, whenever they change
  public VariableComparison(
      Replication replication,
      EventLoop loop,
      Cluster cluster,
      boolean isFirstStart,
      Map<String, Optional<String>> values,
      Consumer<Set<String>> listener) {
    this.announcements = replication.open(VariablesSchema.MAP, loop);
    this.loop = loop;
    this.cluster = cluster;
    this.listener = listener;
    this.digests = digests(values);
    digests.keySet().stream()
        .filter(reference -> announced(cluster.self(), reference).isEmpty())
        .forEach(added::add);
    // An earlier release may have put the value in the labels of alerts that are still firing.
    update(isFirstStart || announcements.get(cluster.self()).isPresent());
    announcements.watch((_, _, _) -> loop.executeUnbounded(this::update));
    loop.after(CHECK_INTERVAL, this::check);
  }

  private static Map<String, Long> digests(Map<String, Optional<String>> values) {
    var digests = new HashMap<String, Long>();
    values.forEach((reference, value) -> digests.put(reference, digest(reference, value)));
    return digests;
  }

  private static long digest(String reference, Optional<String> value) {
    return Configuration.hash(reference + value.map(text -> "=" + text).orElse(""));
  }

  private void check() {
    update();
    loop.after(CHECK_INTERVAL, this::check);
  }

  /// Replaces this member's variables, after a reload.
  public void use(Map<String, Optional<String>> values) {
    digests = digests(values);
    unequalSince.keySet().retainAll(digests.keySet());
    update();
  }

  /// Whether a starting member should still wait for its peers' values. Its alerts would page again
  /// if a variable turned out to differ later.
  public boolean awaitsPeers() {
    update();
    if (added.stream().allMatch(reference -> decision(reference).isCompared())) {
      return false;
    }
    return !cluster.isComplete()
        || cluster.peers().stream().anyMatch(peer -> announcements.get(peer).isEmpty());
  }

  /// Ends that wait. From now on, the members that are live can find a variable equal.
  public void start() {
    started = true;
    update();
  }

  private void update() {
    update(/* trustsNames= */ true);
  }

  private void update(boolean trustsNames) {
    var variables = new HashMap<String, Variable>();
    var found = new TreeSet<String>();
    digests.forEach((reference, digest) -> {
      Decision decision = compare(reference, digest, assume(reference, trustsNames));
      variables.put(reference, new Variable(digest, decision));
      if (decision.differs()) {
        found.add(reference);
      }
    });
    announce(variables);
    cluster.lacksVariable(digests.keySet().stream().anyMatch(this::lacks));
    if (!found.equals(differing)) {
      differing = Set.copyOf(found);
      listener.accept(differing);
    }
  }

  private Decision assume(String reference, boolean trustsNames) {
    Decision known = decision(reference);
    if (known.isCompared()) {
      return known;
    }
    boolean isNew = announced(cluster.self(), reference).isEmpty();
    if (trustsNames && isNew && LabelVariables.usuallyDiffers(reference)) {
      return Decision.ASSUMED_TO_DIFFER;
    }
    return known;
  }

  private Decision compare(String reference, long own, Decision known) {
    List<String> peers = cluster.peers();
    List<Variable> ofPeers =
        peers.stream().flatMap(peer -> announced(peer, reference).stream()).toList();
    if (lacks(reference)) {
      return known;
    }
    Predicate<Variable> votes =
        variable -> hasValue(reference, variable.digest()) == hasValue(reference, own);
    if (ofPeers.stream().filter(votes).anyMatch(variable -> variable.digest() != own)) {
      Instant since = unequalSince.computeIfAbsent(reference, _ -> loop.now());
      boolean mayBeRollout = known.isCompared() && loop.now().isBefore(since.plus(LONGEST_ROLLOUT));
      return mayBeRollout ? known : known.afterComparison(/* differ= */ true);
    }
    unequalSince.remove(reference);
    boolean allAnswered =
        (started || cluster.isComplete())
            && ofPeers.stream().anyMatch(votes)
            && ofPeers.size() == peers.size();
    if (allAnswered
        && ofOthers(reference).stream().filter(votes).allMatch(other -> other.digest() == own)) {
      return known.afterComparison(/* differ= */ false);
    }
    return known;
  }

  private boolean lacks(String reference) {
    return !hasValue(reference, Objects.requireNonNull(digests.get(reference)))
        && cluster.peers().stream()
            .flatMap(peer -> announced(peer, reference).stream())
            .anyMatch(variable -> hasValue(reference, variable.digest()));
  }

  private static boolean hasValue(String reference, long digest) {
    return digest != digest(reference, Optional.empty())
        && digest != digest(reference, Optional.of(""));
  }

  private Decision decision(String reference) {
    List<Variable> all = ofOthers(reference);
    announced(cluster.self(), reference).ifPresent(all::add);
    return all.stream().map(Variable::decision).max(Decision.ORDER).orElse(Decision.NONE);
  }

  /// Includes the members that are not live.
  private List<Variable> ofOthers(String reference) {
    var all = new ArrayList<Variable>();
    announcements.forEach((member, _) -> {
      if (!member.equals(cluster.self())) {
        announced(member, reference).ifPresent(all::add);
      }
    });
    return all;
  }

  private Optional<Variable> announced(String member, String reference) {
    return announcements.get(member).map(entry -> entry.variables().get(reference));
  }

  private void announce(Map<String, Variable> variables) {
    Optional<Announcement> last = announcements.get(cluster.self());
    if (last.isEmpty()
        || !last.get().variables().equals(variables)
        || !last.get().written().plus(RENEW_INTERVAL).isAfter(loop.now())) {
      // The map reports a disk that fails, and peers get the entry all the same.
      var _ = announcements.put(cluster.self(), new Announcement(variables, loop.now()));
    }
  }
}
