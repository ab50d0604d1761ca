package tocsin.config.settings;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tocsin.config.OfflineReader;
import tocsin.config.alertmanager.AlertmanagerFile;
import tocsin.layout.MessageProvider;
import tocsin.notify.Integration;
import tocsin.notify.plan.MuteAction;
import tocsin.yaml.Problems;

final class MessageDefaultsTest {
  private static final String ROUTES =
      """
      route: {receiver: a}
      receivers:
        - name: a
          webhook_configs: [{url: 'http://a'}]
          slack_configs: [{api_url: 'http://a', send_resolved: true}]
        - name: b
          slack_configs: [{api_url: 'http://b', layout: alertmanager}]
        - name: c
          pagerduty_configs: [{routing_key: c}]
      """;

  private final Problems problems = new Problems();

  private Optional<AlertmanagerFile.Read> read(String global, String messages) {
    var own = Settings.read(Path.of("tocsin.yml"), "messages: {" + messages + "}", problems);
    return OfflineReader.with(Map.of())
        .read(Path.of("alertmanager.yml"), ROUTES + global, own.outgoing().mustache(), problems);
  }

  /// `L` is the layout, and `R` the resolution of muted alerts, which a replay must have too.
  private static String describe(Integration each) {
    return (MessageProvider.of(each.notifier()).flatMap(MessageProvider::layout).isPresent()
            ? "L"
            : "-")
        + (each.sendingTo(_ -> null).resolvesWhenMuted() ? "R" : "-");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "'' | '' | -R -R -- -R",
        "global: {layout: tocsin} | '' | -R LR -- -R",
        "'' | layout: tocsin | -R LR -- -R",
        "global: | layout: tocsin | -R LR -- -R",
        "'' | receivers: {a: {layout: tocsin}, b: {layout: tocsin}} | -R LR -- -R",
        "'' | layout: tocsin, receivers: {a: {layout: alertmanager}} | -R -R -- -R",
        "'' | layout: tocsin, send_resolved_when_muted: false | -- L- -- -R",
        "global: {send_resolved_when_muted: true} | '' | -R -R -- -R",
        "global: {send_resolved_when_muted: false} | '' | -- -- -- -R",
        "global: {layout: tocsin-everywhere} | '' | -R LR -- LR",
        "'' | layout: tocsin-everywhere | -R LR -- LR",
        "'' | receivers: {c: {layout: tocsin-everywhere}} | -R -R -- LR",
        "'' | layout: tocsin-everywhere, receivers: {c: {layout: alertmanager}} | -R LR --" + " -R"
      })
  void theNearestSettingApplies(String global, String messages, String expected) {
    assertThat(
            read(global, messages).orElseThrow().pipeline().receivers().stream()
                .flatMap(each -> each.integrations().stream())
                .map(MessageDefaultsTest::describe))
        .containsExactly(expected.split(" "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "layout: true | expected tocsin, tocsin-everywhere or alertmanager",
        "layuot: tocsin | unknown field",
        "receivers: {x: {layout: tocsin}} | undefined receiver",
        "receivers: {c: {layout: tocsin}} | no slack_configs or email_configs; use"
            + " tocsin-everywhere",
        "receivers: {b: {send_resolved_when_muted: true}} | needs send_resolved",
        "receivers: {c: {send_resolved_when_muted: false}} | always closed"
      })
  void aSettingWithoutEffectIsReported(String messages, String expected) {
    read("", messages);
    assertThat(problems.all().toString() + problems.warnings())
        .contains("tocsin.yml:1")
        .containsOnlyOnce(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "ignore | true | IGNORE",
        "send_resolved_when_muted | false | SEND_RESOLVED_WHEN_MUTED",
        "treat_mute_as_resolved | false | TREAT_MUTE_AS_RESOLVED",
        "null | false | IGNORE"
      })
  void aMuteActionOverridesTheGlobalSetting(String written, boolean global, MuteAction expected) {
    String more =
        "  - {name: d, webhook_configs: [{url: 'http://d', mute_action: %s}]}\nglobal: {send_resolved_when_muted: %s}"
            .formatted(written, global);
    var receivers = read(more, "").orElseThrow().pipeline().receivers();
    assertThat(receivers.getLast().integrations().getFirst().muteAction()).isEqualTo(expected);
    assertThat(problems.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "mute_action: resolve | expected ignore, send_resolved_when_muted or treat_mute",
        "mute_action: treat_mute_as_resolved, send_resolved: false | needs send_resolved",
        "mute_action: ignore, send_resolved_when_muted: true | mute_action overrides it"
      })
  void aWrongMuteActionIsReported(String keys, String expected) {
    read("  - {name: d, webhook_configs: [{url: 'http://d', %s}]}".formatted(keys), "");
    assertThat(problems.all().toString() + problems.warnings()).containsOnlyOnce(expected);
  }
}
