package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

/// Upgrades a cluster of the last release one member at a time, and rolls one member back. In each
/// phase, both members take writes of every kind, and a member of the release restarts beside a new
/// one.
@Tag("release")
@Jvms(2)
final class RollingUpgradeIT {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final int RULE_GROUPS = 12;
  private static final String CONFIG =
      """
      route: {receiver: pager, group_by: [alertname], group_wait: 0s, group_interval: 1s, routes: [%s, %s, %s]}
      receivers: [{name: pager, webhook_configs: &hook [{url: "%s"}]}%s%s%s]
      """;

  /// Short-lived processes start faster without the optimising compiler.
  private static final Host HOST =
      new Host(
          "127.0.0.1",
          List.of("env", "JAVA_TOOL_OPTIONS=-XX:TieredStopAtLevel=1"),
          Optional.empty());

  @TempDir(cleanup = CleanupMode.ON_SUCCESS)
  private Path folder;

  /// The alert of each expected notification.
  private final List<String> paged = new ArrayList<>();

  private final List<String> silenced = new ArrayList<>();
  private final Map<String, String> pendingSince = new HashMap<>();
  private final AddedFeatures added = new AddedFeatures(TIMEOUT);
  private final OnCallFeatures onCall =
      new OnCallFeatures(
          TIMEOUT, List.of("Released", "Mixed", "Restarted", "Upgraded", "RolledBack"));
  private final SourceFeatures sources = new SourceFeatures(TIMEOUT);
  private final IncidentFeatures incidents = new IncidentFeatures();
  private final ProblemFeatures problems = new ProblemFeatures(TIMEOUT);
  @AutoClose private final DeferredMail mail = new DeferredMail(TIMEOUT);
  @AutoClose private final EventFeatures events = new EventFeatures(TIMEOUT);

  RollingUpgradeIT() throws IOException {}

  @Test
  void keepsStateAndPagesOnce() throws Exception {
    paged.addAll(SourceFeatures.ALERTS);
    // The schedule's first person, and the one whom a step names.
    paged.addAll(List.of(OnCallFeatures.ALERT, OnCallFeatures.ALERT));
    try (var sink = new WebhookSink("127.0.0.1");
        var cluster = Cluster.on(List.of(HOST, HOST), product(), folder, writeConfig(sink))) {
      Member a = cluster.member(0);
      Member b = cluster.member(1);
      cluster.start();
      sources.writeSamples(cluster);
      beginEscalation(cluster);
      exchange("Released", cluster, sink);
      assertThat(a.folder().resolve("format-version")).hasContent("1");

      stop(a, b);
      a.changeVersion();
      start(a);
      cluster.awaitWhole();
      assertThat(a.folder().resolve("format-version")).hasContent("1");
      exchange("Mixed", cluster, sink);

      // The release waits at its start for maps and capabilities that its peer must offer.
      stop(b, a);
      start(b);
      cluster.awaitWhole();
      exchange("Restarted", cluster, sink);

      switchVersionFromDisk(b, a);
      cluster.awaitWhole();
      exchange("Upgraded", cluster, sink);

      switchVersionFromDisk(a, b);
      cluster.awaitWhole();
      exchange("RolledBack", cluster, sink);

      // A duplicate would follow its original after the peer timeout and the next flush.
      Waiting.pause(Duration.ofSeconds(4));
      mail.assertEachArrivedOnce();
      mail.assertEachHasTheLayout();
      events.assertEachArrivedOnce();
      problems.assertNone(cluster);
      assertThat(sink.pages())
          .flatExtracting(WebhookSink.Page::alerts)
          .extracting(WebhookSink.NotifiedAlert::name)
          .as(cluster::logs)
          .containsExactlyInAnyOrderElementsOf(paged);
    }
  }

  private Product product() throws IOException {
    Path settings =
        Files.writeString(
            folder.resolve("tocsin.yml"),
            onCall.settings()
                + SourceFeatures.SETTINGS
                + ProblemFeatures.SETTINGS
                + "event_senders: {%s, %s}\n"
                    .formatted(IncidentFeatures.SENDER, EventFeatures.SENDER)
                + DeferredMail.LAYOUT);
    Path perSource = Files.writeString(folder.resolve(SourceFeatures.FILE), SourceFeatures.RULES);
    return new Product.Upgraded(
            new Product.Launched(Releases.launcher(folder), List.of()),
            new Product.Tocsin(List.of()))
        .with(
            List.of(
                "--rules=" + writeRules(""),
                "--rules=" + perSource,
                "--tocsin.config=" + settings,
                "--cluster.peer-timeout=2s",
                "--cluster.reconnect-interval=1s"))
        .with(AddedFeatures.FLAGS);
  }

  private Path writeConfig(WebhookSink sink) throws IOException {
    return Files.writeString(
        folder.resolve("alertmanager.yml"),
        CONFIG.formatted(
            OnCallFeatures.ROUTE,
            DeferredMail.ROUTE,
            EventFeatures.ROUTE,
            sink.url(),
            onCall.receivers(),
            mail.receiver(),
            events.receiver()));
  }

  /// Restarts a member while its peer is paused, so that its state can only come from its disk.
  private void switchVersionFromDisk(Member member, Member peer) {
    stop(member, peer);
    peer.daemon().pause();
    member.changeVersion();
    start(member);
    assertState(member);
    added.assertState(member);
    peer.daemon().resume();
  }

  private void stop(Member member, Member peer) {
    mail.send(member, peer);
    member.daemon().terminate();
    added.writeMissedSample(peer);
  }

  private static void start(Member member) {
    member.start();
    member.awaitReady(TIMEOUT);
  }

  /// Each member receives an alert that pages, and one that a silence from its peer mutes.
  private void exchange(String phase, Cluster cluster, WebhookSink sink) {
    Instant start = Instant.now();
    mail.endGreylisting();
    for (int i = 0; i < 2; i++) {
      Member member = cluster.member(i);
      String name = phase + i;
      String muted = name + "Muted";
      Instant now = Instant.now();
      String id =
          Http.post(
                  cluster.member(1 - i).uri("/api/v2/silences"),
                  """
                  {"matchers": [{"name": "alertname", "value": "%s", "isRegex": false}],
                   "startsAt": "%s", "endsAt": "%s", "createdBy": "test", "comment": "%s"}
                  """
                      .formatted(muted, now, now.plus(Duration.ofHours(1)), muted))
              .required()
              .json()
              .path("silenceID")
              .asText();
      Waiting.until(
          "the silence for " + muted + " is replicated",
          TIMEOUT,
          () -> Http.get(member.uri("/api/v2/silence/" + id)).status() == 200);
      Http.post(
              member.uri("/api/v2/alerts"),
              """
              [{"labels": {"alertname": "%s"}}, {"labels": {"alertname": "%s"}}]
              """
                  .formatted(name, muted))
          .required();
      paged.add(name);
      silenced.add(muted);
      onCall.write(member, name);
      paged.add(OnCallFeatures.ALERT);
      paged.addAll(incidents.write(member, name));
    }
    Waiting.until(
        phase + " alerts are replicated and delivered",
        TIMEOUT,
        () -> {
          cluster.members().forEach(this::assertState);
          return paged.stream().allMatch(name -> sink.notificationCount(name, "firing") > 0);
        });
    for (int i = 0; i < 2; i++) {
      incidents.respond(cluster.member(i), phase + i);
    }
    onCall.awaitPages(cluster, sink);
    incidents.awaitPages(sink, TIMEOUT);
    events.exchange(phase, cluster);
    added.exchange(
        phase, cluster, paged.size() + mail.alerts().size() + events.notificationCount());
    sources.assertRulesRun(cluster, start);
    mail.awaitRetries();
    problems.assertNone(cluster);
    for (Member member : cluster.members()) {
      assertState(member);
      assertRulesRun(member, start);
      assertThat(Http.get(member.uri("/metrics")).required().body().lines())
          .filteredOn(line ->
              line.matches(
                  "tocsin_mesh_(wire_)?refused_total.*\"(frame|entry|version|recovery)\".*"))
          .allMatch(line -> line.endsWith(" 0.0"));
    }
  }

  /// A member of the release that is still starting can confirm a lease too late, and both send. So
  /// the first page must not precede the end of the start.
  private void beginEscalation(Cluster cluster) throws IOException {
    writeRules(OnCallFeatures.RULE_GROUP);
    cluster.members().forEach(member -> Http.post(member.uri("/-/reload"), "").required());
  }

  private Path writeRules(String furtherGroups) throws IOException {
    String group =
        "- {name: g%d, interval: 1s, rules: [{alert: R%<d, expr: vector(1), for: 1h}]}\n";
    return Files.writeString(
        folder.resolve("rules.yml"),
        IntStream.range(0, RULE_GROUPS)
            .mapToObj(group::formatted)
            .collect(Collectors.joining("", "groups:\n", furtherGroups)));
  }

  /// Every alerting rule is evaluated after `start`, and its `for` timer has not restarted.
  private void assertRulesRun(Member member, Instant start) {
    int expected = RULE_GROUPS + 1;
    Waiting.until(
        "every rule group is evaluated",
        TIMEOUT,
        () ->
            rules(member).stream()
                    .filter(rule ->
                        !rule.path("alerts").isEmpty()
                            && Instant.parse(rule.path("lastEvaluation").asText()).isAfter(start))
                    .count()
                == expected);
    for (JsonNode rule : rules(member)) {
      String since = rule.at("/alerts/0/activeAt").asText();
      assertThat(since)
          .isEqualTo(pendingSince.computeIfAbsent(rule.path("name").asText(), _ -> since));
    }
  }

  private static List<JsonNode> rules(Member member) {
    return Http.get(member.uri("/api/v1/rules"))
        .required()
        .json()
        .at("/data/groups")
        .valueStream()
        .filter(group -> !SourceFeatures.owns(group))
        .flatMap(group -> group.path("rules").valueStream())
        .toList();
  }

  private void assertState(Member member) {
    var firing = new ArrayList<>(paged);
    // One alert has paged everybody on call.
    firing.removeIf(OnCallFeatures.ALERT::equals);
    firing.add(OnCallFeatures.ALERT);
    firing.addAll(mail.alerts());
    assertThat(values(member, "/api/v2/alerts?silenced=false", "alertname"))
        .containsExactlyInAnyOrderElementsOf(firing);
    onCall.assertState(member);
    incidents.assertState(member);
    assertThat(values(member, "/api/v2/alerts?active=false", "alertname"))
        .containsExactlyInAnyOrderElementsOf(silenced);
    assertThat(values(member, "/api/v2/silences", "comment"))
        .containsExactlyInAnyOrderElementsOf(silenced);
  }

  private static List<String> values(Member member, String path, String field) {
    return Http.get(member.uri(path)).required().json().findValuesAsText(field);
  }
}
