package tocsin.server.events;

import java.io.IOException;
import java.util.List;

/// The destination of an output's events.
interface EventSink {
  /// Writes encoded events. May block.
  void write(List<byte[]> events) throws IOException, InterruptedException;

  default byte[] encode(ProtoMessage event) {
    return event.toJson();
  }

  default void close() {}
}
