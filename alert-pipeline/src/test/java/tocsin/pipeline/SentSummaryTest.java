package tocsin.pipeline;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class SentSummaryTest {
  @Test
  void eachReceiverAndRemarkIsNamedOnce() {
    var sent = new SentSummary();
    sent.add("team", Instant.EPOCH.plusSeconds(1));
    sent.add("team", Instant.EPOCH);
    assertThat(sent.text()).isEqualTo("Sent to team at 1970-01-01T00:00:01Z");

    sent.add("pager", Instant.EPOCH);
    sent.remark("not repeated");
    sent.remark("not repeated");
    assertThat(sent.text())
        .isEqualTo("Sent to team and pager, last at 1970-01-01T00:00:01Z; not repeated");

    List.of("a", "b", "c").forEach(name -> sent.add(name, Instant.EPOCH));
    assertThat(sent.text()).startsWith("Sent to team, pager, a and 2 more, last at");
  }
}
