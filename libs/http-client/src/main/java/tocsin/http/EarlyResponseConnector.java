package tocsin.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.SocketChannel;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ManagedSelector;
import org.eclipse.jetty.io.SocketChannelEndPoint;

/// Opens connections on which a failed write does not hide the response. A server may answer, for
/// example with 413, and close the connection while the body is still being sent. The rest of the
/// body is then discarded, and the next read finds the response or the end of the connection.
final class EarlyResponseConnector extends ClientConnector {
  @Override
  protected EndPoint newEndPoint(
      SelectableChannel channel, ManagedSelector selector, SelectionKey key) {
    return new SocketChannelEndPoint((SocketChannel) channel, selector, key, getScheduler()) {
      @Override
      public boolean flush(ByteBuffer... buffers) throws IOException {
        try {
          return super.flush(buffers);
        } catch (IOException e) {
          if (!isOpen() || isInputShutdown()) {
            throw e;
          }
          for (ByteBuffer buffer : buffers) {
            buffer.position(buffer.limit());
          }
          return true;
        }
      }
    };
  }
}
