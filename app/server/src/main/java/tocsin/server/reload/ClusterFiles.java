package tocsin.server.reload;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.UnaryOperator;
import tocsin.cluster.PeerChannel;
import tocsin.labels.Scope;
import tocsin.mesh.wire.Lane;
import tocsin.reason.Reason;
import tocsin.replica.FieldReader;
import tocsin.replica.FieldWriter;
import tocsin.server.explain.Cause;
import tocsin.server.explain.FileDifference;
import tocsin.server.explain.path.ShortForms;
import tocsin.server.member.cluster.MeshPart;
import tocsin.server.rulenames.RuleName;

/// Asks every member how its files differ from what it runs, so that all give the same explanation.
public final class ClusterFiles {
  private static final Duration TIMEOUT = Duration.ofSeconds(2);

  private final LoadedFiles own;
  private final MeshPart mesh;
  private final Optional<PeerChannel> channel;
  private final UnaryOperator<String> hosts;

  /// Starts to answer peers.
  ///
  /// @param hosts gives the host of a member
  public ClusterFiles(LoadedFiles own, MeshPart mesh, UnaryOperator<String> hosts) {
    this.own = own;
    this.mesh = mesh;
    this.hosts = hosts;
    this.channel = mesh.channel(MeshPart.FILE_DIFFERENCES, Lane.HISTORY);
    channel.ifPresent(peers ->
        peers.serve(_ ->
            CompletableFuture.supplyAsync(
                () -> encode(own.differences()), Thread::startVirtualThread)));
  }

  /// A difference that only some members have names them.
  public FileDifference.Report differences() throws InterruptedException {
    var requests = new TreeMap<String, CompletableFuture<byte[]>>();
    channel.ifPresent(peers ->
        peers
            .peers()
            .forEach(peer ->
                requests.put(peer, peers.request(peer, new FieldWriter(1).bytes(), TIMEOUT))));
    var answers = new TreeMap<>(Map.of(mesh.self(), own.differences()));
    var warnings = new ArrayList<String>();
    for (var request : requests.entrySet()) {
      try {
        answers.put(request.getKey(), decode(request.getValue().get()));
      } catch (ExecutionException | IllegalArgumentException _) {
        warnings.add(
            "Member " + hosts.apply(request.getKey()) + " did not compare its files in time");
      }
    }
    var members = new LinkedHashMap<FileDifference, Set<String>>();
    answers.forEach((member, found) ->
        found.forEach(each -> members.computeIfAbsent(each, _ -> new TreeSet<>()).add(member)));
    return new FileDifference.Report(
        members.entrySet().stream()
            .map(each ->
                each.getValue().size() == answers.size()
                    ? each.getKey()
                    : on(each.getValue(), each.getKey()))
            .toList(),
        warnings);
  }

  private FileDifference on(Set<String> members, FileDifference found) {
    return found.prefixed("on " + ShortForms.some(members.stream().map(hosts).toList()) + ", ");
  }

  private static byte[] encode(List<FileDifference> differences) {
    FieldWriter fields = new FieldWriter(1).number(differences.size());
    for (FileDifference each : differences) {
      fields.text(each.file()).flag(each.team().isPresent());
      each.team().ifPresent(team -> fields.text(team.label()).text(team.onlyValue().orElseThrow()));
      fields.flag(each.rule().isPresent());
      each.rule().ifPresent(rule -> fields.text(rule.name()).flag(rule.isAlert()));
      fields.text(each.cause().reason().code()).text(each.cause().text());
    }
    return fields.bytes();
  }

  private static List<FileDifference> decode(byte[] message) {
    var fields = new FieldReader(message, 1);
    var differences = new FileDifference[fields.count(1)];
    Arrays.setAll(
        differences,
        _ ->
            new FileDifference(
                fields.text(),
                fields.flag()
                    ? Optional.of(Scope.of(fields.text(), fields.text()))
                    : Optional.empty(),
                fields.flag()
                    ? Optional.of(new RuleName(fields.text(), fields.flag()))
                    : Optional.empty(),
                new Cause(Reason.of(fields.text()).orElse(Reason.UNKNOWN), fields.text())));
    return List.of(differences);
  }
}
