package tocsin.storage.otlp;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import tocsin.labels.Scope;
import tocsin.storage.codec.CorruptDataException;

/// The member that converts deltas must learn whose they are.
class DeltaMessagesTest {
  @Test
  void aForwardedRequestKeepsTheScopeOfItsSender() throws CorruptDataException {
    for (Optional<Scope> sender :
        List.of(Optional.<Scope>empty(), Optional.of(new Scope("team", List.of("shop", "cart"))))) {
      var sent = new DeltaMessages.Request.Convert(new byte[] {1, 2, 3}, sender);
      var received =
          (DeltaMessages.Request.Convert) DeltaMessages.request(DeltaMessages.convert(sent));

      assertThat(received.message()).containsExactly(1, 2, 3);
      assertThat(received.sender()).isEqualTo(sender);
    }
  }
}
