package tocsin.storage.otlp;

import tocsin.storage.codec.ProtoOut;

/// The result of an OTLP request.
public sealed interface OtlpOutcome {
  /// The code of a `google.rpc.Status` for a request that cannot be read.
  int INVALID_ARGUMENT = 3;

  /// The code of a `google.rpc.Status` for a temporary failure.
  int UNAVAILABLE = 14;

  /// The request was decoded.
  ///
  /// @param rejected the number of points not stored, which must not be retried
  /// @param why the reasons; empty if all were stored
  record Read(long rejected, String why) implements OtlpOutcome {
    /// Encodes the `ExportMetricsServiceResponse`, which is empty on full success.
    public byte[] answer() {
      var answer = new ProtoOut(64 + why.length());
      if (rejected > 0) {
        var partial = new ProtoOut(32 + why.length()).varint(1, rejected).text(2, why);
        answer.message(1, partial);
      }
      return answer.toBytes();
    }
  }

  /// The request is malformed. Points before the fault were stored.
  record Unreadable(String why) implements OtlpOutcome {}

  /// The storage failed; the sender may retry.
  record Failed(String why) implements OtlpOutcome {}

  /// Encodes an error as a `google.rpc.Status`.
  static byte[] status(int code, String message) {
    return new ProtoOut(32 + message.length()).varint(1, code).text(2, message).toBytes();
  }
}
