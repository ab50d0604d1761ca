package tocsin.storage.replication;

import tocsin.storage.codec.ByteIn;
import tocsin.storage.codec.ByteOut;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.head.SampleOrigin;
import tocsin.storage.wal.WalRecords;

/// An entry of a member's stream.
sealed interface Change {
  /// The memory that an entry takes apart from its records.
  int OVERHEAD_BYTES = 128;

  int bytes();

  void write(ByteOut out);

  static Change read(ByteIn in) throws CorruptDataException {
    int type = in.u8();
    return switch (type) {
      case 0 -> new Delete(DeleteRequest.read(in));
      case 1 -> new Samples(SampleOrigin.CLIENT, in.raw(in.count(1)));
      case 2 -> new Samples(SampleOrigin.RECORDING_RULE, in.raw(in.count(1)));
      case 3 -> new Samples(SampleOrigin.MEMBER, in.raw(in.count(1)));
      default -> throw new CorruptDataException("unknown change type " + type);
    };
  }

  /// A WAL record, which names series by the sender's ids.
  ///
  /// @param version from the [CorrectionOrder]. It is encoded apart, in [Protocol.Changes]
  record Samples(SampleOrigin origin, byte[] record, long version) implements Change {
    Samples(SampleOrigin origin, byte[] record) {
      this(origin, record, CorrectionOrder.UNVERSIONED);
    }

    /// Whether it replaces samples of alerts, which only a group's owner computes.
    boolean isCorrection() {
      return origin == SampleOrigin.MEMBER && WalRecords.isReplacing(record);
    }

    Samples withVersion(long newVersion) {
      return new Samples(origin, record, newVersion);
    }

    @Override
    public int bytes() {
      return OVERHEAD_BYTES + record.length;
    }

    @Override
    public void write(ByteOut out) {
      int type =
          switch (origin) {
            case CLIENT -> 1;
            case RECORDING_RULE -> 2;
            case MEMBER -> 3;
          };
      out.u8(type).uvarint(record.length).raw(record);
    }
  }

  /// A deletion.
  record Delete(DeleteRequest request) implements Change {
    @Override
    public int bytes() {
      return OVERHEAD_BYTES;
    }

    @Override
    public void write(ByteOut out) {
      request.write(out.u8(0));
    }
  }
}
