package tocsin.server.ui.status;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import tocsin.rules.RuleMemberView;
import tocsin.rules.SampleCoverage;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.api.tocsin.PeerProgress;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.ui.page.Phrases;

/// The model of the cluster page.
public record ClusterOverview(
    String name,
    String status,
    boolean enabled,
    List<Member> members,
    int count,
    boolean rulesDiffer,
    boolean routingDiffers,
    List<String> unreachable) {
  private static final int HASH_DIGITS = 8;
  private static final int MAX_LISTED_GROUPS = 5;

  /// A live member. It has no configuration while it starts or stops.
  public record Member(
      String name,
      String address,
      boolean self,
      Optional<Configuration> configuration,
      Optional<Progress> progress) {}

  /// How well a peer follows this member.
  ///
  /// @param notInSync the names of maps, or empty
  public record Progress(String lag, String skew, String notInSync) {}

  /// What a member has loaded.
  public record Configuration(
      String rules, String routing, String samples, int ownedGroups, List<String> outdated) {}

  /// The cluster as a member sees it now.
  public static ClusterOverview of(MeshPart mesh, List<RuleMemberView> advertised) {
    return of(ClusterStatus.of(mesh), advertised)
        .with(PeerProgress.of(mesh.inDetail()), missingPeers(mesh));
  }

  /// A sentence for each member that is missing.
  private static List<String> missingPeers(MeshPart mesh) {
    var byAddress = new TreeMap<String, String>();
    mesh.absentPeers()
        .forEach(peer ->
            byAddress.put(
                peer.address(),
                peer.text() + (peer.hasLeft() ? " was stopped" : " does not respond")));
    mesh.reachability()
        .unreachable()
        .forEach(peer -> byAddress.put(peer.address(), peer.message()));
    return List.copyOf(byAddress.values());
  }

  /// Combines the member list with what the members advertise.
  public static ClusterOverview of(ClusterStatus cluster, List<RuleMemberView> advertised) {
    Map<String, Configuration> byName =
        advertised.stream()
            .collect(Collectors.toMap(RuleMemberView::name, ClusterOverview::configuration));
    List<Member> members =
        cluster.peers().stream()
            .map(peer ->
                new Member(
                    peer.name(),
                    peer.address(),
                    peer.name().equals(cluster.name()),
                    Optional.ofNullable(byName.get(peer.name())),
                    Optional.empty()))
            .toList();
    return new ClusterOverview(
        cluster.name(),
        cluster.status(),
        !cluster.name().isEmpty(),
        members,
        members.size(),
        advertised.stream().map(RuleMemberView::rulesHash).distinct().count() > 1,
        advertised.stream().map(RuleMemberView::routingHash).distinct().count() > 1,
        List.of());
  }

  /// Adds the progress of the peers. The banner does without it, because reading it waits for every
  /// loop that owns a map.
  ///
  /// @param problems a message for each running peer that cannot be reached
  public ClusterOverview with(List<PeerProgress> peers, List<String> problems) {
    Map<String, Progress> byName =
        peers.stream().collect(Collectors.toMap(PeerProgress::name, ClusterOverview::progress));
    List<Member> followed =
        members.stream()
            .map(each ->
                new Member(
                    each.name(),
                    each.address(),
                    each.self(),
                    each.configuration(),
                    Optional.ofNullable(byName.get(each.name()))))
            .toList();
    return new ClusterOverview(
        name, status, enabled, followed, count, rulesDiffer, routingDiffers, problems);
  }

  private static Progress progress(PeerProgress peer) {
    String lag = String.format(Locale.ROOT, "%.1fs", peer.lag().toMillis() / 1e3);
    return new Progress(
        peer.waiting() == 0
            ? lag
            : lag + ", " + Phrases.count(peer.waiting(), "change") + " waiting",
        String.format(Locale.ROOT, "%+.3fs", peer.skew().toMillis() / 1e3),
        Phrases.list(peer.notInSync()));
  }

  private static Configuration configuration(RuleMemberView member) {
    var outdated =
        new ArrayList<>(member.outdatedGroups().stream().limit(MAX_LISTED_GROUPS).toList());
    int more = member.outdatedGroups().size() - outdated.size();
    if (more > 0) {
      outdated.add(more + " more");
    }
    return new Configuration(
        member.rulesHash().substring(0, HASH_DIGITS),
        member.routingHash().substring(0, HASH_DIGITS),
        samples(member.completeSince()),
        member.ownedGroups(),
        outdated);
  }

  private static String samples(long completeSince) {
    if (completeSince == SampleCoverage.ALL) {
      return "complete";
    }
    if (completeSince == SampleCoverage.OVER_CAPACITY) {
      return "incomplete: not enough memory";
    }
    return completeSince == SampleCoverage.NONE
        ? "catching up"
        : "complete since " + Instant.ofEpochMilli(completeSince).truncatedTo(ChronoUnit.SECONDS);
  }
}
