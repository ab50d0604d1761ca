package tocsin.server.ui.alerts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tocsin.alert.Alert;
import tocsin.labels.Labels;
import tocsin.server.api.alertmanager.Alerting.AlertView;
import tocsin.server.api.alertmanager.Alerting.GroupView;
import tocsin.server.api.alertmanager.Alerting.Status;

final class SnapshotTest {
  private static final Instant NOW = Instant.EPOCH;
  private static final Alert DOWN =
      new Alert(Labels.of("alertname", "Down"), Labels.EMPTY, NOW, Instant.MAX, NOW, "", false);

  private static GroupView group(String receiver, Status status) {
    return new GroupView(
        Labels.EMPTY,
        receiver,
        Labels.EMPTY,
        List.of(new AlertView(DOWN, status, List.of("chat", "pager"))));
  }

  @Test
  void anAlertThatOneOfItsRoutesMutesIsStillFiring() {
    var muted = new Status("suppressed", List.of(), List.of("night"), List.of());
    Snapshot all =
        Snapshot.of(
            NOW,
            List.of(group("chat", muted), group("pager", Status.ACTIVE)),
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
  }
}
