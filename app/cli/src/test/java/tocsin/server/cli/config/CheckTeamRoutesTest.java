package tocsin.server.cli.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tocsin.server.cli.CliRun;

final class CheckTeamRoutesTest {
  @TempDir private Path folder;

  private CliRun check(String slack, String... flags) throws IOException {
    Path server =
        Files.writeString(
            folder.resolve("am.yml"),
            "{global: {slack_api_url: 'http://chat.example'}, route: {receiver: a},"
                + " receivers: [{name: a}]}");
    Path team =
        Files.writeString(
            folder.resolve("shop.yml"),
            "route: {receiver: b}\nreceivers: [{name: b, slack_configs: [" + slack + "]}]");
    var line =
        new ArrayList<>(
            List.of("check", "team-routes", "--config.file=" + server, team.toString()));
    line.addAll(List.of(flags));
    return CliRun.of(line.toArray(String[]::new));
  }

  @Test
  void aFileInheritsFromTheServerButCannotUseItsFiles() throws IOException {
    assertThat(check("{}").status()).isZero();
    CliRun wrong = check("{api_url_file: url.txt}");
    assertThat(wrong.status()).isEqualTo(1);
    assertThat(wrong.out()).contains("shop.yml:2", "files on the server");
  }

  @Test
  void aTeamsRightsApply() throws IOException {
    String proxy = "{http_config: {proxy_from_environment: true}}";
    String own =
        "--tocsin.config="
            + Files.writeString(
                folder.resolve("tocsin.yml"),
                "scopes: {label: team, allow: {proxy_from_environment: [shop]}}");

    assertThat(check(proxy, own, "--team=shop").status()).isZero();
    assertThat(check(proxy, own, "--team=bank").out()).contains("scopes.allow");
  }
}
