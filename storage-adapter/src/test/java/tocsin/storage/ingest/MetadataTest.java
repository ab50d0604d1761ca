package tocsin.storage.ingest;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import tocsin.memory.MemoryBudget;

class MetadataTest {
  private final Metadata metadata = new Metadata(MemoryBudget.unlimited());

  @Test
  void metadataBeyondTheTotalLimitIsDropped() {
    String help = "x".repeat(4_000);
    for (int i = 0; i < 20_000; i++) {
      metadata.put("m" + i, 1, help, "");
    }
    assertThat(metadata.all()).hasSizeBetween(15_000, 15_300);
    metadata.put("m1", 2, help + " and more", "");
    assertThat(metadata.of("m1")).hasSize(1);
    metadata.put("small", 2, "", "");
    assertThat(metadata.of("small")).hasSize(1);
  }

  @Test
  void aSixthDescriptionEvictsTheOldest() {
    String help = "x".repeat(4_000);
    for (int i = 0; i < 100_000; i++) {
      metadata.put("m", 1, help, "u" + i);
    }
    assertThat(metadata.of("m"))
        .extracting(Metadata.Description::unit)
        .containsExactly("u99995", "u99996", "u99997", "u99998", "u99999");
  }
}
