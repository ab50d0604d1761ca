package tocsin.jepsen.release;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import tocsin.jepsen.admission.Jvms;
import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;
import tocsin.jepsen.process.WebhookSink;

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
import java.util.stream.Stream;

/// Upgrades a cluster of a release one member at a time, then rolls one member back.
@Tag("release")
@Execution(ExecutionMode.CONCURRENT)
@Jvms(2)
final class RollingUpgradeIT {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int RULE_GROUPS = 12;
    private static final String CONFIG =
            """
            route: {receiver: pager, group_by: [alertname], group_wait: 0s, group_interval: 1s, routes: [%s]}
            receivers: [{name: pager, webhook_configs: &hook [{url: "%s"}]}%s]
            """;

    /// Releases up to 0.6.0 can restore a running `for` timer from samples when they take a group
    /// over, which moves its start. This leaves them only the replicated state. The current build
    /// keeps the default.
    private static final List<String> RELEASE_FLAGS = List.of("--rules.alert.for-grace-period=2h");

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
    private Optional<AddedFeatures> added = Optional.empty();
    private Optional<OnCallFeatures> onCall = Optional.empty();
    private Optional<SourceFeatures> sources = Optional.empty();
    private Optional<DeferredMail> mail = Optional.empty();
    private Optional<ProblemFeatures> problems = Optional.empty();

    @AfterEach
    void stopMailServer() throws IOException {
        if (mail.isPresent()) {
            mail.get().close();
        }
    }

    @Test
    void keepsStateAndPagesOnceFromTheNewestRelease() throws Exception {
        upgradeAndRollBack("0.6.0");
    }

    /// Each release takes a build of its own, which CI has no time for.
    @Tag("soak")
    @ParameterizedTest(name = "from {0}")
    @ValueSource(strings = {"0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0", "0.6.0"})
    void keepsStateAndPagesOnceFromEveryRelease(String release) throws Exception {
        upgradeAndRollBack(release);
    }

    private void upgradeAndRollBack(String release) throws Exception {
        if (!release.equals("0.1.0")) {
            added = Optional.of(new AddedFeatures(TIMEOUT, !release.equals("0.2.0")));
        }
        var flags = new ArrayList<>(added.map(AddedFeatures::flags).orElse(List.of()));
        if (!List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0").contains(release)) {
            sources = Optional.of(new SourceFeatures(TIMEOUT));
            mail = Optional.of(new DeferredMail(TIMEOUT));
            flags.add(
                    "--rules="
                            + Files.writeString(
                                    folder.resolve(SourceFeatures.FILE), SourceFeatures.RULES));
            paged.addAll(SourceFeatures.ALERTS);
        }
        boolean since060 = !List.of("0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0").contains(release);
        if (since060) {
            problems = Optional.of(new ProblemFeatures(TIMEOUT));
            flags.add("--web.cors.origin=");
        }
        if (!List.of("0.1.0", "0.2.0", "0.3.0").contains(release)) {
            var features =
                    new OnCallFeatures(
                            TIMEOUT, List.of("Released", "Mixed", "Upgraded", "RolledBack"));
            onCall = Optional.of(features);
            String settings =
                    features.settings()
                            + (sources.isPresent() ? SourceFeatures.SETTINGS : "")
                            + (since060 ? ProblemFeatures.SETTINGS + DeferredMail.LAYOUT : "");
            flags.add(
                    "--tocsin.config=" + Files.writeString(folder.resolve("tocsin.yml"), settings));
            paged.add(OnCallFeatures.ALERT);
        }
        Product product =
                new Product.Upgraded(
                                new Product.Launched(
                                        Releases.launcher(release, folder), RELEASE_FLAGS),
                                new Product.Tocsin(List.of()))
                        .with(
                                List.of(
                                        "--rules=" + writeRules(),
                                        "--cluster.peer-timeout=2s",
                                        "--cluster.reconnect-interval=1s"))
                        .with(flags);
        try (var sink = new WebhookSink("127.0.0.1");
                var cluster =
                        Cluster.on(
                                List.of(HOST, HOST),
                                product,
                                folder,
                                Files.writeString(
                                        folder.resolve("alertmanager.yml"), config(sink)))) {
            Member a = cluster.member(0);
            Member b = cluster.member(1);
            cluster.start();
            sources.ifPresent(features -> features.writeSamples(cluster));
            exchange("Released", cluster, sink);
            if (release.equals("0.1.0")) {
                assertThat(a.folder().resolve("format-version")).doesNotExist();
            } else {
                assertThat(a.folder().resolve("format-version")).hasContent("1");
            }

            stop(a, b);
            startOtherVersion(a);
            cluster.awaitWhole();
            assertThat(a.folder().resolve("format-version")).hasContent("1");
            exchange("Mixed", cluster, sink);

            switchVersionFromDisk(b, a);
            cluster.awaitWhole();
            exchange("Upgraded", cluster, sink);

            switchVersionFromDisk(a, b);
            cluster.awaitWhole();
            exchange("RolledBack", cluster, sink);

            // A duplicate would follow its original after the peer timeout and the next flush.
            Waiting.pause(Duration.ofSeconds(4));
            mail.ifPresent(DeferredMail::assertEachArrivedOnce);
            if (since060) {
                mail.orElseThrow().assertEachHasTheLayout();
                problems.orElseThrow().assertNone(cluster);
            }
            assertThat(sink.pages())
                    .flatExtracting(WebhookSink.Page::alerts)
                    .extracting(WebhookSink.NotifiedAlert::name)
                    .as(cluster::logs)
                    .containsExactlyInAnyOrderElementsOf(paged);
        }
    }

    private String config(WebhookSink sink) {
        return CONFIG.formatted(
                (onCall.isPresent() ? OnCallFeatures.ROUTE : "")
                        + (mail.isPresent() ? ", " + DeferredMail.ROUTE : ""),
                sink.url(),
                onCall.map(OnCallFeatures::receivers).orElse("")
                        + mail.map(DeferredMail::receiver).orElse(""));
    }

    /// Restarts a member while its peer is paused, so that its state can only come from its disk.
    private void switchVersionFromDisk(Member member, Member peer) {
        stop(member, peer);
        peer.daemon().pause();
        startOtherVersion(member);
        assertState(member);
        added.ifPresent(features -> features.assertState(member));
        peer.daemon().resume();
    }

    private void stop(Member member, Member peer) {
        mail.ifPresent(deferred -> deferred.send(member, peer));
        member.daemon().terminate();
        added.ifPresent(features -> features.writeMissedSample(peer));
    }

    private static void startOtherVersion(Member member) {
        member.changeVersion();
        member.start();
        member.awaitReady(TIMEOUT);
    }

    /// Each member receives an alert that pages, and one that a silence from its peer mutes.
    private void exchange(String phase, Cluster cluster, WebhookSink sink) {
        Instant start = Instant.now();
        mail.ifPresent(DeferredMail::endGreylisting);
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
                                            .formatted(
                                                    muted,
                                                    now,
                                                    now.plus(Duration.ofHours(1)),
                                                    muted))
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
            onCall.ifPresent(features -> {
                features.write(member, name);
                paged.add(OnCallFeatures.ALERT);
            });
        }
        Waiting.until(
                phase + " alerts are replicated and delivered",
                TIMEOUT,
                () -> {
                    cluster.members().forEach(this::assertState);
                    return paged.stream()
                            .allMatch(name -> sink.notificationCount(name, "firing") > 0);
                });
        onCall.ifPresent(features -> features.awaitPages(cluster, sink));
        added.ifPresent(
                features -> features.exchange(phase, cluster, paged.size() + mailed().size()));
        sources.ifPresent(features -> features.assertRulesRun(cluster, start));
        mail.ifPresent(DeferredMail::awaitRetries);
        problems.ifPresent(features -> features.assertNone(cluster));
        for (Member member : cluster.members()) {
            assertRulesRun(member, start);
            assertThat(Http.get(member.uri("/metrics")).required().body().lines())
                    .filteredOn(line ->
                            line.matches(
                                    "tocsin_mesh_(wire_)?refused_total.*\"(frame|entry|version|recovery)\".*"))
                    .allMatch(line -> line.endsWith(" 0.0"));
        }
    }

    private Path writeRules() throws IOException {
        String group =
                "- {name: g%d, interval: 1s, rules: [{alert: R%<d, expr: vector(1), for: 1h}]}\n";
        return Files.writeString(
                folder.resolve("rules.yml"),
                IntStream.range(0, RULE_GROUPS)
                        .mapToObj(group::formatted)
                        .collect(
                                Collectors.joining(
                                        "",
                                        "groups:\n",
                                        onCall.isPresent() ? OnCallFeatures.RULE_GROUP : "")));
    }

    /// Every alerting rule is evaluated after `start`, and its `for` timer has not restarted.
    private void assertRulesRun(Member member, Instant start) {
        int expected = RULE_GROUPS + (onCall.isPresent() ? 1 : 0);
        Waiting.until(
                "every rule group is evaluated",
                TIMEOUT,
                () ->
                        rules(member).stream()
                                        .filter(rule ->
                                                !rule.path("alerts").isEmpty()
                                                        && Instant.parse(
                                                                        rule.path("lastEvaluation")
                                                                                .asText())
                                                                .isAfter(start))
                                        .count()
                                == expected);
        for (JsonNode rule : rules(member)) {
            String since = rule.at("/alerts/0/activeAt").asText();
            assertThat(since)
                    .isEqualTo(
                            pendingSince.computeIfAbsent(rule.path("name").asText(), _ -> since));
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

    private List<String> mailed() {
        return mail.map(DeferredMail::alerts).orElse(List.of());
    }

    private void assertState(Member member) {
        assertThat(values(member, "/api/v2/alerts?silenced=false", "alertname"))
                .containsExactlyInAnyOrderElementsOf(
                        Stream.concat(paged.stream().distinct(), mailed().stream()).toList());
        onCall.ifPresent(features -> features.assertState(member));
        assertThat(values(member, "/api/v2/alerts?active=false", "alertname"))
                .containsExactlyInAnyOrderElementsOf(silenced);
        assertThat(values(member, "/api/v2/silences", "comment"))
                .containsExactlyInAnyOrderElementsOf(silenced);
    }

    private static List<String> values(Member member, String path, String field) {
        return Http.get(member.uri(path)).required().json().findValuesAsText(field);
    }
}
