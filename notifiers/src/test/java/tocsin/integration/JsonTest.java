package tocsin.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tocsin.http.Secret;

final class JsonTest {
  private static String encode(Object tree) {
    return new String(Json.encode(tree), StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @CsvSource({
    "-0.0,0",
    "100.0,100",
    "0.000001,0.000001",
    "-1.5e-7,-1.5e-7",
    "1e-7,1e-7",
    "1e20,100000000000000000000",
    "1e21,1e+21",
    "1.2345678901234568e21,1.2345678901234568e+21"
  })
  void aFractionIsWrittenAsInGo(double number, String text) {
    assertThat(encode(List.of(number))).isEqualTo("[" + text + "]\n");
  }

  @Test
  void aTreeKeepsItsOrderAndItsNulls() {
    String text = "{\"z\":\"\\u003cb\\u003e é\",\"a\":[null,true,{}]}\n";
    assertThat(encode(Json.object(text))).isEqualTo(text);
  }

  @Test
  void integersAreLongsUnlessTheyAreTooLarge() {
    assertThat(Json.decode("[1, 1.5, 99999999999999999999]"))
        .contains(List.of(1L, 1.5, new BigInteger("99999999999999999999")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " ", "null", "{", "[1", "{} {}", "<html>"})
  void anythingButOneValueIsEmpty(String text) {
    assertThat(Json.decode(text)).isEmpty();
  }

  @Test
  void otherValuesAreRefused() {
    assertThatIllegalArgumentException().isThrownBy(() -> encode(Map.of("a", Double.NaN)));
    assertThatIllegalArgumentException().isThrownBy(() -> encode(Map.of("a", Secret.of("token"))));
  }
}
