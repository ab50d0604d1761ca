package tocsin.mesh.swim;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClaimTest {
  private static Claim claim(long incarnation, Standing standing) {
    return new Claim("b", "b:1", incarnation, standing, standing == Standing.ALIVE ? "" : "a");
  }

  @Test
  void incarnationTakesPrecedenceOverStatus() {
    assertThat(claim(1, Standing.SUSPECT).beats(claim(1, Standing.ALIVE))).isTrue();
    assertThat(claim(1, Standing.ALIVE).beats(claim(1, Standing.SUSPECT))).isFalse();
    assertThat(claim(1, Standing.LEFT).beats(claim(1, Standing.DEAD))).isTrue();
    assertThat(claim(2, Standing.ALIVE).beats(claim(1, Standing.LEFT))).isTrue();
    assertThat(claim(1, Standing.DEAD).beats(claim(1, Standing.DEAD))).isFalse();
  }

  @Test
  void updatesConvergeInAnyOrder() {
    var random = new Random(3);
    List<Claim> received = new ArrayList<>();
    for (int i = 0; i < 12; i++) {
      received.add(claim(random.nextInt(4), Standing.of(random.nextInt(4))));
    }
    Claim first = believed(received);
    for (int i = 0; i < 200; i++) {
      Collections.shuffle(received, random);
      assertThat(believed(received)).isEqualTo(first);
    }
  }

  private static Claim believed(List<Claim> received) {
    Claim known = received.getFirst();
    for (Claim each : received) {
      known = each.beats(known) ? each : known;
    }
    return known;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "x",
        "b:",
        ":9094",
        "b:9094x",
        "b:123456",
        "b:65536",
        "b c:9094",
        "b\n:9094",
        "9094",
        "b:+1",
        "b:000001",
        "http://b:1"
      })
  void anInvalidAddressIsRejected(String address) {
    assertThatThrownBy(() -> Claim.alive("b", address, 1))
        .isInstanceOf(IllegalArgumentException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"b:0", "[::1]:65535", "fe80::1%eth0:00080", "bücher.example:1"})
  void aHostWithAPortIsAccepted(String address) {
    assertThat(Claim.alive("b", address, 1).address()).isEqualTo(address);
  }

  @Test
  void anEmptyNameIsRejected() {
    assertThatThrownBy(() -> Claim.alive("", "b:1", 1))
        .isInstanceOf(IllegalArgumentException.class);
    assertThatThrownBy(() -> Claim.alive("b", "b:1", Long.MAX_VALUE))
        .isInstanceOf(IllegalArgumentException.class);
  }
}
