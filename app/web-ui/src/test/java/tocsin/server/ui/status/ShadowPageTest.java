package tocsin.server.ui.status;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class ShadowPageTest {
  private static final String ID = "0db4f031-3a8f-44df-8b71-eb9ef0a230cf";

  @Test
  void aReasonNamesItsSilenceIfThatStillExists() {
    String reason = "Silence " + ID + " muted {a=\"b\"} in Tocsin";

    assertThat(ShadowPage.reason(reason, Map.of(ID, "ada ($1)")))
        .isEqualTo("Silence by ada ($1) muted {a=\"b\"} in Tocsin");
    assertThat(ShadowPage.reason(reason, Map.of())).isEqualTo(reason);
  }

  @Test
  void namesDoNotDependOnTheWording() {
    assertThat(ShadowPage.reason("Muted " + ID + "; see {}:{a=\"}\"}.", Map.of(ID, "ada")))
        .isEqualTo("Muted by ada; see a=\"}\" on route (default).");
  }

  @Test
  void aReasonShowsGroupsByLabelsAndRoute() {
    assertThat(
            ShadowPage.reason(
                "Tocsin routes the alert to db in group {}/{t=\"db\"}:{a=\"1\","
                    + " b=\"2\"}, web in group {}:{}",
                Map.of()))
        .isEqualTo(
            "Tocsin routes the alert to db in group a=\"1\", b=\"2\" on route t=\"db\","
                + " web in group all alerts on route (default)");
  }
}
