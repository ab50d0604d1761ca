package tocsin.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RedactionTest {
  @ParameterizedTest
  @CsvSource({
    "https://chat.example/hook?sig=Ab%2Fcd%2Bef%3D%3D, Ab%2Fcd%2Bef%3D%3D",
    "https://chat.example/hook?sig=Ab%2Fcd%2Bef%3D%3D, Ab/cd+ef==",
    "https://chat.example/hook?sig=Ab%2Fcd%2Bef%3D%3D, Ab\\/cd+ef==",
    "https://chat.example/hook?sig=Ab%2fcd%2bef%3d%3d, Ab%2Fcd%2Bef%3D%3D",
    "https://chat.example/hook?sig=Ab%2Fcd+ef, Ab/cd ef",
    "https://chat.example/hook/Ab%3Acd+efgh, Ab:cd+efgh",
    "https://bot:p%40ssword@chat.example/hook, p@ssword",
    "key/with+signs, key%2Fwith%2Bsigns",
    "100%-secret, 100%-secret"
  })
  void aSecretIsHiddenHoweverAServerSpellsIt(String secret, String quoted) {
    var redaction = new Redaction(List.of(Secret.of(secret)));
    assertThat(redaction.of("403 for " + quoted + " on 2027-01-04"))
        .isEqualTo("403 for <secret> on 2027-01-04");
  }
}
