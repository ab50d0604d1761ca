package tocsin.server.member.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tocsin.cluster.PeerChannel;
import tocsin.mesh.wire.Lane;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.member.environment.Environment;
import tocsin.server.member.environment.Work;
import tocsin.server.member.rules.RulesPart;
import tocsin.server.shadow.MemberModes;
import tocsin.server.teams.TeamConfigs;
import tocsin.storage.local.LocalStore;

/// Keeps this member's list of faults, compares it with those of its peers, and steps aside if they
/// can do more. Thread-safe.
public final class MemberHealth {
  private static final Logger LOG = LoggerFactory.getLogger(MemberHealth.class);
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration REPLY_TIMEOUT = StorageChecks.TIMEOUT.plusSeconds(5);

  private final MeshPart mesh;
  private final LocalStore store;
  private final TeamConfigs teams;
  private final MemberModes modes;
  private final Environment environment;
  private final Executor threads;
  private final StorageChecks storages;
  private final Optional<PeerChannel> peers;

  /// Confined to the thread of [#run].
  private final StepAsidePolicy policy = new StepAsidePolicy();

  private volatile Report report = new Report(false, Set.of());

  /// The faults for which this member has stepped aside; empty while it works.
  private volatile Set<Fault> reasons = Set.of();

  private volatile boolean lacksVariable;

  public MemberHealth(
      MeshPart mesh,
      LocalStore store,
      RulesPart rules,
      TeamConfigs teams,
      MemberModes modes,
      Environment environment) {
    this.teams = teams;
    this.modes = modes;
    this.mesh = mesh;
    this.store = store;
    this.environment = environment;
    threads = environment.executor("health", Work.CONFIGURATION);
    storages = new StorageChecks(rules, environment, threads);
    peers = mesh.channel(MeshPart.FAULT_REPORTS, Lane.BULK);
    peers.ifPresent(channel -> channel.serve(this::reply));
    if (peers.isPresent() && !teams.isComplete()) {
      // Stored alerts are due as soon as the pipeline starts, before the first check.
      stepAside(true, Set.of(Fault.OBJECTS));
    }
  }

  /// Begins to watch. Call it once the member evaluates and sends.
  public void start() {
    report = new Report(true, Set.of());
    peers.ifPresent(channel -> threads.execute(() -> run(channel)));
  }

  /// Sets whether this member would give alerts wrong labels, because it lacks a variable.
  void setLacksVariable(boolean lacks) {
    lacksVariable = lacks;
    if (lacks && !report.isWorking() && peers.isPresent()) {
      // A starting member would get its rule groups back before the first check.
      stepAside(true, machineFaults());
    }
  }

  /// Why this member cannot write its state or its samples, if so. Does not block.
  public Optional<String> diskError() {
    return mesh.diskError().or(store::walError);
  }

  /// Why this member leaves its work to its peers, as in "cannot write to its disk". Empty while it
  /// works.
  public Optional<String> reasonToStepAside() {
    return Optional.of(reasons).filter(all -> !all.isEmpty()).map(MemberHealth::describe);
  }

  private static String describe(Set<Fault> faults) {
    return String.join(", and ", faults.stream().map(Fault::text).toList());
  }

  private Set<Fault> machineFaults() {
    var faults = new TreeSet<Fault>();
    if (mesh.replication().hasWrongClock()) {
      faults.add(Fault.CLOCK);
    }
    diskError().ifPresent(_ -> faults.add(Fault.DISK));
    if (lacksVariable) {
      faults.add(Fault.VARIABLE);
    }
    if (!teams.isComplete()) {
      faults.add(Fault.OBJECTS);
    }
    return faults;
  }

  /// A member that has stepped aside only comes last. That is not enough without the teams' routes:
  /// it has groups that no peer has, and would send those to the root's receiver.
  private void stepAside(boolean aside, Set<Fault> faults) {
    modes.leaveAllToPeers(faults.contains(Fault.OBJECTS));
    mesh.replication().stepAside(aside);
  }

  private void run(PeerChannel channel) {
    try {
      while (true) {
        environment.sleep(INTERVAL);
        try {
          check(channel);
        } catch (RuntimeException e) {
          LOG.error("Checking this member's health failed; it will be tried again", e);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void check(PeerChannel channel) throws InterruptedException {
    Set<Fault> faults = machineFaults();
    if (!channel.peers().isEmpty()) {
      var earlier = new TreeSet<>(reasons);
      earlier.addAll(report.faults());
      faults.addAll(storages.own(earlier));
    }
    boolean wasAside = policy.isAside();
    report = new Report(!wasAside, faults);
    List<Report> replies = faults.isEmpty() && !wasAside ? List.of() : ask(channel);
    policy.update(faults, withoutShared(replies, faults), environment.monotonicNanos());
    report = new Report(!policy.isAside(), faults);
    reasons = !policy.isAside() ? Set.of() : faults.isEmpty() ? reasons : faults;
    stepAside(policy.isAside(), reasons);
    if (policy.isAside() && !wasAside) {
      LOG.atWarn()
          .addKeyValue("reason", "this member " + describe(faults))
          .log("Leaving rules and notifications to the peers");
    } else if (wasAside && !policy.isAside()) {
      LOG.atInfo().log("Evaluating rules and sending notifications again");
    }
  }

  /// A peer also reports storages that no group of this member reads. If they fail here too, they
  /// count against neither.
  private List<Report> withoutShared(List<Report> replies, Set<Fault> own)
      throws InterruptedException {
    var untried = new TreeSet<Fault>();
    replies.forEach(reply -> untried.addAll(reply.faults()));
    untried.removeAll(own);
    untried.removeAll(Fault.OF_MEMBER);
    if (untried.isEmpty()) {
      return replies;
    }
    Set<Fault> shared = storages.shared(untried);
    var reduced = new ArrayList<Report>();
    for (Report reply : replies) {
      var faults = new TreeSet<>(reply.faults());
      faults.removeAll(shared);
      reduced.add(new Report(reply.isWorking(), faults));
    }
    return reduced;
  }

  private List<Report> ask(PeerChannel channel) throws InterruptedException {
    byte[] request = report.encode();
    var replies = new ArrayList<CompletableFuture<Report>>();
    for (String peer : new TreeSet<>(channel.peers())) {
      replies.add(channel.request(peer, request, REPLY_TIMEOUT).thenApply(Report::decode));
    }
    environment.await(
        CompletableFuture.allOf(replies.toArray(CompletableFuture[]::new)), REPLY_TIMEOUT);
    return replies.stream()
        .filter(reply -> reply.state() == Future.State.SUCCESS)
        .map(CompletableFuture::resultNow)
        .toList();
  }

  private CompletableFuture<byte[]> reply(byte[] request) {
    var reply = new CompletableFuture<byte[]>();
    threads.execute(() -> {
      try {
        reply.complete(compareWith(Report.decode(request)).encode());
      } catch (InterruptedException | RuntimeException e) {
        reply.completeExceptionally(e);
      }
    });
    return reply;
  }

  /// A storage that the peer asks about is tried now. An older result could be from before an
  /// outage that both have.
  private Report compareWith(Report peer) throws InterruptedException {
    var asked = new TreeSet<>(peer.faults());
    asked.removeAll(Fault.OF_MEMBER);
    var faults = new TreeSet<>(report.faults());
    faults.removeAll(peer.faults());
    faults.addAll(storages.shared(asked));
    faults.addAll(machineFaults());
    return new Report(report.isWorking(), faults);
  }
}
