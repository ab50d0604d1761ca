package tocsin.server.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tocsin.server.member.configuration.VariablesSchema;
import tocsin.server.member.configuration.VariablesSchema.Announcement;
import tocsin.server.member.configuration.VariablesSchema.Decision;
import tocsin.server.member.configuration.VariablesSchema.Variable;

/// What two members had found out about their variables in [VariablesFixtureGenerator].
final class ReleasedVariablesTest {
  @ParameterizedTest
  @EnumSource(value = Recording.class, from = "DIRECTORY_0_7_0")
  void membersStillKnowWhichVariableDiffers(Recording recording, @TempDir Path folder)
      throws IOException {
    Map<String, Announcement> members =
        recording.extract("-variables", folder).entries(VariablesSchema.MAP);

    assertThat(members).containsOnlyKeys("fixture", "peer");
    Map<String, Variable> own = members.get("fixture").variables();
    Map<String, Variable> other = members.get("peer").variables();
    assertThat(own).containsOnlyKeys("${SITE}", "${SLOT}");
    assertThat(own.get("${SITE}").decision()).isEqualTo(new Decision(1, false));
    assertThat(own.get("${SLOT}").decision()).isEqualTo(new Decision(1, true));
    assertThat(own.get("${SITE}").digest()).isEqualTo(other.get("${SITE}").digest());
    assertThat(own.get("${SLOT}").digest()).isNotEqualTo(other.get("${SLOT}").digest());
  }
}
