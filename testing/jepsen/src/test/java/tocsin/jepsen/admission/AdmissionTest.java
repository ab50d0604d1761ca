package tocsin.jepsen.admission;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.platform.commons.support.ReflectionSupport;
import tocsin.testkit.Await;

@Timeout(60)
final class AdmissionTest {
  private final JvmSlots slots = new JvmSlots(6);

  @Test
  void everyIntegrationTestDeclaresItsJvms() {
    assertThat(
            ReflectionSupport.findAllClassesInPackage(
                "tocsin.jepsen", _ -> true, name -> name.endsWith("IT")))
        .isNotEmpty()
        .filteredOn(test -> !test.isAnnotationPresent(Jvms.class))
        .as("classes without @Jvms")
        .isEmpty();
  }

  @Test
  void aTestWaitsUntilAllItsJvmsFit() throws Exception {
    AutoCloseable first = slots.take(3);
    var _ = slots.take(1);
    var third = new FutureTask<>(() -> slots.take(3));
    Thread waiting = Thread.ofPlatform().daemon().start(third);

    Await.until("the third test waits", () -> waiting.getState() == Thread.State.WAITING);
    assertThat(third).isNotDone();
    first.close();

    assertThat(third.get()).isNotNull();
  }

  @Test
  void aTestLargerThanTheMachineIsAdmitted() throws Exception {
    slots.take(9).close();

    assertThat(slots.take(6)).isNotNull();
  }
}
