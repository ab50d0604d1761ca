package tocsin.server.reload;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class RenamedKeysTest {
  @Test
  void onlyTheOldKeysChange() {
    String file =
"""
# 🔔 standard
evaluation: {%s: 7}
outbox:
  %s: {deadline: 1h}
  receivers: {standard: {}}
storages:
  - query: {%s: accept}
""";
    byte[] old = file.formatted("'catch_up_slots'", "standard", "partial_answers").getBytes(UTF_8);
    assertThat(RenamedKeys.migrated(old))
        .asString(UTF_8)
        .isEqualTo(file.formatted("catch_up_iterations", "defaults", "partial_response"));
  }

  @Test
  void aTemplateStaysAsItIs() {
    byte[] template = "{{ define \"a\" }}: [{{ end }}".getBytes(UTF_8);
    assertThat(RenamedKeys.migrated(template)).isSameAs(template);
  }
}
