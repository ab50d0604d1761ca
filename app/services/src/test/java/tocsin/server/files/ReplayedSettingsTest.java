package tocsin.server.files;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Set;
import org.junit.jupiter.api.Test;
import tocsin.oncall.OnCallConfig;

class ReplayedSettingsTest {
  private static final String FILE =
      """
      rule_files: [hidden.yml]
      event_senders: {a: {routing_key: hidden}}
      on_call:
        heartbeats: {job: {timeout: 1h, token_file: /hidden}}
        people: {ana: {notify: [{receiver: phone}]}}
        schedules:
          db:
            fallback: phone
            export_token: hidden
            calendar: {url: 'http://127.0.0.1:1/hidden'}
            notices: {labels: {site: '${hidden}'}}
            rotations: [{people: [ana], start: '2026-01-05T09:00', length: 1w}]
      outbox: {receivers: {pager: {escalations: [{schedule: db, after: 0s}]}}}
      """;

  @Test
  void onlyWhoIsPagedIsSentAndRead() {
    assertThat(ReplayedSettings.of(FILE)).doesNotContain("hidden");
    OnCallConfig read =
        ReplayedSettings.read(FILE, Set.of("pager", "phone"), Set.of(), OnCallConfig.NONE).onCall();
    assertThat(read.peopleByReceiver()).containsEntry("phone", "ana");
    assertThat(read.steps()).containsKey("pager");
  }

  @Test
  void anUnknownReceiverIsNamed() {
    assertThatThrownBy(
            () -> ReplayedSettings.read(FILE, Set.of("pager"), Set.of(), OnCallConfig.NONE))
        .hasMessageContaining("phone");
  }
}
