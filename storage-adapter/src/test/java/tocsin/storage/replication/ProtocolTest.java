package tocsin.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.head.SampleOrigin;
import tocsin.storage.replication.Protocol.Changes;
import tocsin.storage.wal.WalRecords;

final class ProtocolTest {
  private static final byte[] REPLACING = WalRecords.replacing(new ByteOut(1).u8(2)).toBytes();
  private static final List<Change> CHANGES =
      List.of(
          new Change.Samples(SampleOrigin.MEMBER, REPLACING, 7),
          new Change.Samples(SampleOrigin.RECORDING_RULE, REPLACING),
          new Change.Samples(SampleOrigin.MEMBER, REPLACING, 300));

  @Test
  void correctionsKeepTheirVersions() throws Exception {
    assertThat(versions(current())).containsExactly(7L, 0L, 300L);
  }

  @Test
  void aReleasedMemberReadsWhatItKnowsAndSendsNoVersions() throws Exception {
    var released = new ByteOut(64).u64(1).u8(0).uvarint(3).uvarint(0);
    Cursor.NONE.write(released);
    Lists.write(released, CHANGES, Change::write);
    released.uvarint(0);

    assertThat(current()).startsWith(released.toBytes());
    assertThat(versions(released.toBytes())).containsExactly(0L, 0L, 0L);
  }

  private static byte[] current() {
    var out = new ByteOut(64);
    new Changes(1, false, 3, 0, Cursor.NONE, CHANGES, List.of()).write(out);
    return out.toBytes();
  }

  private static List<Long> versions(byte[] response) throws Exception {
    return Changes.read(new ByteIn(response)).changes().stream()
        .map(change -> ((Change.Samples) change).version())
        .toList();
  }
}
