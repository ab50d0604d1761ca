package tocsin.jepsen.delay;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// A netfilter queue (NFQUEUE), accessed by netlink through the C library. Each packet waits until
/// it is accepted.
final class PacketQueue {
  private static final int NETLINK = 16;
  private static final int RAW = 3;
  private static final int NETFILTER = 12;
  private static final int BUFFER = 1 << 16;
  private static final short REQUEST = 1;

  /// Messages of the packet filter's queue, and their attributes.
  private static final int PACKET = 0x300;

  private static final int VERDICT = 0x301;
  private static final int CONFIG = 0x302;
  private static final short COMMAND = 1;
  private static final short COPY = 2;
  private static final short LENGTH = 3;
  private static final short VERDICT_HEADER = 2;
  private static final int ACCEPT = 1;
  private static final int WAITING = 1 << 15;

  private final MethodHandle send;
  private final MethodHandle receive;
  private final int socket;
  private final int number;
  private final MemorySegment in = Arena.global().allocate(BUFFER, 8);

  /// Receives the id of each queued packet.
  @FunctionalInterface
  interface Reader {
    void waits(int packet);
  }

  PacketQueue(int number) {
    this.number = number;
    var layout = ValueLayout.JAVA_INT;
    var size = ValueLayout.JAVA_LONG;
    var address = ValueLayout.ADDRESS;
    send = call("send", FunctionDescriptor.of(size, layout, address, size, layout));
    receive = call("recv", FunctionDescriptor.of(size, layout, address, size, layout));
    MethodHandle open = call("socket", FunctionDescriptor.of(layout, layout, layout, layout));
    MethodHandle bind = call("bind", FunctionDescriptor.of(layout, layout, address, layout));
    try {
      socket = (int) open.invokeExact(NETLINK, RAW, NETFILTER);
      MemorySegment self = Arena.global().allocate(12, 4);
      self.set(ValueLayout.JAVA_SHORT, 0, (short) NETLINK);
      if (socket < 0 || (int) bind.invokeExact(socket, self, 12) != 0) {
        throw new IllegalStateException("cannot open a netfilter socket");
      }
    } catch (Throwable e) {
      throw new IllegalStateException("cannot connect to netfilter", e);
    }
    // Bind to IPv4, copy only metadata, and enlarge the queue.
    send(CONFIG, COMMAND, new byte[] {1, 0, 0, 2});
    send(CONFIG, COPY, new byte[] {0, 0, 0, 0, 1});
    send(CONFIG, LENGTH, new byte[] {0, 0, (byte) (WAITING >> 8), 0});
  }

  /// The signatures follow the manual pages.
  @SuppressWarnings("restricted")
  private static MethodHandle call(String name, FunctionDescriptor descriptor) {
    Linker linker = Linker.nativeLinker();
    return linker.downcallHandle(linker.defaultLookup().find(name).orElseThrow(), descriptor);
  }

  /// Reads packets for ever, on the calling thread.
  void read(Reader reader) {
    while (true) {
      long length;
      try {
        length = (long) receive.invokeExact(socket, in, (long) BUFFER, 0);
      } catch (Throwable e) {
        throw new IllegalStateException(e);
      }
      ByteBuffer messages = in.asByteBuffer().order(ByteOrder.nativeOrder());
      int at = 0;
      while (at + 16 <= length) {
        int size = messages.getInt(at);
        if ((messages.getShort(at + 4) & 0xffff) == PACKET) {
          // The first attribute is the packet header, which starts with the id.
          reader.waits(Integer.reverseBytes(messages.getInt(at + 24)));
        }
        at += Math.max(16, (size + 3) & ~3);
      }
    }
  }

  /// Releases a packet.
  void accept(int packet) {
    var body = ByteBuffer.allocate(8).putInt(ACCEPT).putInt(packet);
    send(VERDICT, VERDICT_HEADER, body.array());
  }

  private void send(int type, short attribute, byte[] value) {
    int length = 20 + 4 + value.length;
    var message = ByteBuffer.allocate((length + 3) & ~3).order(ByteOrder.nativeOrder());
    message.putInt(message.capacity()).putShort((short) type).putShort(REQUEST);
    message.putInt(0).putInt(0);
    message.put((byte) 0).put((byte) 0).put((byte) (number >> 8)).put((byte) number);
    message.putShort((short) (4 + value.length)).putShort(attribute).put(value);
    try (var arena = Arena.ofConfined()) {
      MemorySegment out = arena.allocate(message.capacity(), 8);
      MemorySegment.copy(message.array(), 0, out, ValueLayout.JAVA_BYTE, 0, message.capacity());
      long _ = (long) send.invokeExact(socket, out, (long) message.capacity(), 0);
    } catch (Throwable e) {
      throw new IllegalStateException(e);
    }
  }
}
