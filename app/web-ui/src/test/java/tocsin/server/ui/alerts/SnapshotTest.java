package tocsin.server.ui.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.pipeline.AlertStatus;
import tocsin.pipeline.AlertView;
import tocsin.pipeline.GroupView;

final class SnapshotTest {
  private static final Instant NOW = Instant.EPOCH;
  private static final Alert DOWN =
      new Alert(Labels.of("alertname", "Down"), Labels.EMPTY, NOW, Instant.MAX, NOW, "", false);

  private static GroupView group(String receiver, AlertStatus status) {
    return new GroupView(
        "{}:{}",
        "{}",
        DOWN.labels(),
        Labels.EMPTY,
        receiver,
        List.of(new AlertView(DOWN, status, List.of("chat", "pager"))),
        Instant.EPOCH,
        0);
  }

  @Test
  void anAlertThatOneOfItsRoutesMutesIsStillFiring() {
    var muted = AlertStatus.of(List.of(), List.of(), List.of("night"));
    Snapshot all =
        Snapshot.of(
            NOW,
            List.of(group("chat", muted), group("pager", AlertStatus.ACTIVE)),
            Map.of(),
            Map.of(),
            List.of());

    assertThat(all.alerts())
        .containsExactlyElementsOf(all.byFingerprint().values())
        .isEqualTo(
            ListedAlert.distinct(all.groups().stream().flatMap(each -> each.alerts().stream())))
        .singleElement()
        .returns(DisplayState.FIRING, ListedAlert::state)
        .returns(true, ListedAlert::awaitsAck);
    assertThat(all.groups())
        .hasSize(2)
        .allSatisfy(group -> assertThat(group.alerts()).isEqualTo(all.alerts()));
  }
}
