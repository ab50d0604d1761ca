package tocsin.server.adapters;

import java.util.function.LongConsumer;
import tocsin.server.api.prometheus.OtlpWrite;
import tocsin.server.http.RequestScope;
import tocsin.storage.codec.CorruptDataException;
import tocsin.storage.otlp.OtlpJson;
import tocsin.storage.otlp.OtlpOutcome;
import tocsin.storage.otlp.OtlpReceiver;

/// Connects the OTLP endpoint to its receiver, in both encodings.
record OtlpIngestion(OtlpReceiver receiver) implements OtlpWrite {

  @Override
  public Outcome write(Encoding encoding, byte[] message, LongConsumer memory) {
    try {
      byte[] protobuf = encoding == Encoding.JSON ? OtlpJson.toProtobuf(message, memory) : message;
      return switch (receiver.write(protobuf, RequestScope.current())) {
        case OtlpOutcome.Read read ->
            new Outcome.Read(
                encoding == Encoding.JSON
                    ? OtlpJson.response(read.rejected(), read.why())
                    : read.answer());
        case OtlpOutcome.Unreadable(String reason) -> unreadable(encoding, reason);
        case OtlpOutcome.Failed(String reason) ->
            new Outcome.Failed(status(encoding, OtlpOutcome.UNAVAILABLE, reason));
      };
    } catch (CorruptDataException e) {
      return unreadable(encoding, String.valueOf(e.getMessage()));
    }
  }

  @Override
  public Outcome unreadable(Encoding encoding, String reason) {
    return new Outcome.Unreadable(status(encoding, OtlpOutcome.INVALID_ARGUMENT, reason));
  }

  private static byte[] status(Encoding encoding, int code, String reason) {
    return encoding == Encoding.JSON
        ? OtlpJson.status(code, reason)
        : OtlpOutcome.status(code, reason);
  }
}
