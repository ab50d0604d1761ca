package tocsin.jepsen.beside;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import tocsin.jepsen.process.Commands;
import tocsin.jepsen.process.Http;
import tocsin.jepsen.process.Launcher;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// Why somebody was, or was not, paged: asked at the command line of the real program.
class ExplainIT {
    private static final String CONFIG =
            """
            route: {receiver: pager, group_wait: 0s, group_by: [alertname]}
            receivers: [{name: pager, webhook_configs: [{url: SINK}]}]
            """;

    @TempDir private Path folder;

    private static Commands.Outcome explain(Lone member, String... words) {
        var line = new ArrayList<>(Launcher.command());
        line.addAll(List.of("explain", "--alertmanager.url=" + member.uri("")));
        line.addAll(List.of(words));
        return Commands.run(line);
    }

    private static void post(Lone member, String alert) throws Exception {
        Http.post(member.uri("/api/v2/alerts"), "[" + alert + "]").required();
    }

    @Test
    void whoAsksForAnAlertIsToldWhoWasTold() throws Exception {
        try (var member = new Lone(folder, CONFIG)) {
            post(member, "{\"labels\":{\"alertname\":\"Down\",\"instance\":\"n1\"}}");
            post(member, "{\"labels\":{\"alertname\":\"Slow\"}}");
            member.until("both were told", told -> told.size() == 2);
            assertThat(explain(member, "Down").output())
                    .contains("firing since ")
                    .contains("instance=\"n1\"")
                    .containsPattern("pager/webhook\\[0]: told as firing at .*; told again at")
                    .containsPattern("(?s)received .*delivered")
                    .doesNotContain("Slow");

            String ended =
                    "{\"labels\":{\"alertname\":\"Slow\"},\"endsAt\":\"2020-01-01T00:00:00Z\"}";
            post(member, ended);
            assertThat(explain(member, "alertname=Slow").output()).contains("resolved since ");
            assertThat(explain(member, "Nobody").complaints())
                    .contains("no alert that matches was heard of");
            assertThat(explain(member).status()).isEqualTo(1);
        }
    }
}
