package tocsin.jepsen;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tocsin.jepsen.process.Cluster;
import tocsin.jepsen.process.Host;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Member;
import tocsin.jepsen.process.Product;
import tocsin.jepsen.process.Waiting;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// A group keeps its Slack message and thread when the sender is killed. A deleted message is
/// replaced.
@Tag("long")
class SlackThreadIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String CONFIG =
            """
            route: {receiver: chat, group_by: [alertname], group_wait: 1s, group_interval: 2s}
            receivers:
            - name: chat
              slack_configs:
              - app_token: xoxb-1
                app_url: %s
                channel: '#ops'
                send_resolved: true
                update_message: true
                thread_replies: true
                title: '{{ .Status }} {{ range .Alerts.Firing }}{{ .Labels.instance }}{{ end }}'
            """;

    @TempDir private Path folder;

    private static void post(Member at, String instance, String more) {
        Http.post(
                        at.uri("/api/v2/alerts"),
                        "[{\"labels\":{\"alertname\":\"Disk\",\"instance\":\"%s\"}%s}]"
                                .formatted(instance, more))
                .required();
    }

    private static Optional<Member> teller(List<Member> members) {
        return members.stream()
                .filter(member ->
                        Http.get(member.uri("/api/tocsin/v1/receivers"))
                                .json()
                                .path(0)
                                .has("lastSuccess"))
                .findFirst();
    }

    @Test
    void aPeerUpdatesTheMessageOfAKilledSender() throws IOException {
        try (var slack = new FakeSlack()) {
            Path config = folder.resolve("alertmanager.yml");
            Files.writeString(config, CONFIG.formatted(slack.url()));
            var product = new Product.Tocsin(List.of());
            var hosts = List.of(Host.LOOPBACK, Host.LOOPBACK, Host.LOOPBACK);
            try (Cluster cluster = Cluster.on(hosts, product, folder, config).start()) {
                run(slack, cluster);
            }
        }
    }

    private static void run(FakeSlack slack, Cluster cluster) {
        post(cluster.member(0), "a", "");
        until(cluster, "posted", () -> slack.messages().equals(List.of("firing a")));
        until(cluster, "noted", () -> teller(cluster.members()).isPresent());
        Member first = teller(cluster.members()).orElseThrow();
        first.daemon().killHard();
        List<Member> left = cluster.members().stream().filter(each -> each != first).toList();

        post(left.getFirst(), "b", "");
        until(cluster, "updated", () -> slack.messages().equals(List.of("firing ab")));
        until(cluster, "answered", () -> slack.answers().equals(List.of("firing ab")));

        slack.clear();
        post(left.getLast(), "c", "");
        until(cluster, "posted again", () -> slack.messages().equals(List.of("firing abc")));

        first.start();
        cluster.awaitWhole();
        for (String instance : List.of("a", "b", "c")) {
            post(first, instance, ",\"endsAt\":\"2020-01-01T00:00:00Z\"");
        }
        until(cluster, "resolved", () -> slack.messages().equals(List.of("resolved ")));
        until(cluster, "answered its end", () -> slack.answers().contains("resolved "));
    }

    private static void until(
            Cluster cluster, String what, java.util.concurrent.Callable<Boolean> condition) {
        try {
            Waiting.until(what, TIMEOUT, condition);
        } catch (AssertionError e) {
            throw new AssertionError(e.getMessage() + "\n" + cluster.logs(), e);
        }
    }
}
