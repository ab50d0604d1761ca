package tocsin.jepsen;

import static org.assertj.core.api.Assertions.assertThat;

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

@Tag("long")
class TemplateFailoverIT {
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final String TITLE =
            """
            {{ .CommonLabels.host | trimSuffix ":80" }} {{ mul .CommonLabels.kb 1024 | humanize1024 }}\
            """;
    private static final String CONFIG =
            """
            route: {receiver: chat, group_wait: 1s, group_interval: 1s, repeat_interval: 2s}
            receivers:
            - name: chat
              slack_configs:
              - {app_token: xoxb-1, app_url: '%s', channel: '#ops', title: '%s'}
            """;
    private static final String ALERT =
            """
            [{"labels": {"alertname": "Disk", "host": "db:80", "kb": "1536"}}]
            """;

    private static boolean hasSent(Member member) {
        return Http.get(member.uri("/metrics"))
                .body()
                .lines()
                .anyMatch(
                        line -> line.matches("alertmanager_notifications_total.*slack.* [1-9].*"));
    }

    @Test
    void aPeerRendersTheSameTextAfterTheSenderIsKilled(@TempDir Path folder) throws IOException {
        try (var slack = new FakeSlack()) {
            Path config =
                    Files.writeString(
                            folder.resolve("alertmanager.yml"),
                            CONFIG.formatted(slack.url(), TITLE));
            var hosts = List.of(Host.LOOPBACK, Host.LOOPBACK);
            try (Cluster cluster =
                    Cluster.on(hosts, new Product.Tocsin(List.of()), folder, config).start()) {
                Http.post(cluster.member(0).uri("/api/v2/alerts"), ALERT).required();
                Waiting.until("a repeat", TIMEOUT, () -> slack.messages().size() > 1);
                int sender = hasSent(cluster.member(0)) ? 0 : 1;
                cluster.member(sender).daemon().killHard();

                // One message of the killed member may still be in flight.
                int sent = slack.messages().size() + 1;
                Waiting.until("the peer's repeat", TIMEOUT, () -> slack.messages().size() > sent);
                assertThat(slack.messages()).containsOnly("db 1.5Mi");
                var preview =
                        cluster.member(1 - sender)
                                .uri("/api/tocsin/v1/template/render?group=%7B%7D:%7B%7D");
                assertThat(Http.post(preview, TITLE).body()).isEqualTo("db 1.5Mi");
            }
        }
    }
}
