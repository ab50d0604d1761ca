package tocsin.server.cli.rules;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import tocsin.config.alertmanager.RoutingOutline;
import tocsin.config.settings.MustacheFields;
import tocsin.server.cli.command.ConfigFiles;

class SentOutlineTest {
  @Test
  void itHasNoSecretOrFileAndStillLoads() {
    String text =
        """
        route: {receiver: a, routes: [{match: {log_file: x}, receiver: a}]}
        receivers:
          - name: a
            slack_configs: [{api_url_file: /hidden/slack, channel: '#a'}]
            pagerduty_configs: [{routing_key: hidden}]
            webhook_configs:
              - {url: 'http://127.0.0.1:1/hidden', http_config: {basic_auth: {username: hidden, password: hidden}}}
        """;
    Path file = Path.of("alertmanager.yml");
    String sent = new RoutingOutline(ConfigFiles.read(file, text).document()).text();
    RoutingOutline received = RoutingOutline.parse(sent);

    assertThat(sent).doesNotContain("hidden").contains("log_file");
    assertThat(ConfigFiles.read(file, received.withoutIntegrations()).pipeline().route().children())
        .hasSize(1);
    assertThat(received.receivers("", MustacheFields.NONE).getFirst().integrations()).hasSize(3);
  }
}
