package tocsin.server.http;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import java.util.concurrent.locks.ReentrantLock;
import javax.net.ssl.SSLEngine;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.ssl.SslConnection;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.SslConnectionFactory;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.jspecify.annotations.Nullable;

/// A TLS connection that can be probed while its request is running. A probe reads encrypted bytes
/// ahead and keeps them for the connection, so it finds the end of the stream even behind a
/// `close_notify`.
final class WatchedTls extends SslConnection {
  /// Only a pipelining client sends more before it has its response.
  private static final int MAX_READ_AHEAD = 4_096;

  private final ReentrantLock lock = new ReentrantLock();
  private @Nullable ByteBuffer ahead;

  private WatchedTls(
      ByteBufferPool buffers,
      Executor executor,
      SslContextFactory.Server tls,
      EndPoint socket,
      SSLEngine engine) {
    super(buffers, executor, tls, socket, engine);
  }

  static final class Factory extends SslConnectionFactory {
    Factory(SslContextFactory.Server tls, String next) {
      super(tls, next);
    }

    @Override
    protected SslConnection newSslConnection(
        Connector connector, EndPoint socket, SSLEngine engine) {
      return new WatchedTls(
          connector.getByteBufferPool(),
          connector.getExecutor(),
          getSslContextFactory(),
          socket,
          engine);
    }
  }

  /// The result of a probe.
  enum Client {
    /// No end of the stream was found.
    CONNECTED,
    /// The client has sent more than can be read ahead.
    PIPELINING,
    /// The client has closed the connection.
    GONE
  }

  /// Call it only after the request body has been read.
  Client probe() throws IOException {
    lock.lock();
    try {
      ByteBuffer kept = ahead;
      if (kept == null) {
        kept = BufferUtil.allocate(MAX_READ_AHEAD);
      }
      while (BufferUtil.space(kept) > 0) {
        int more = getEndPoint().fill(kept);
        if (more <= 0) {
          ahead = kept.hasRemaining() ? kept : null;
          return more < 0 ? Client.GONE : Client.CONNECTED;
        }
      }
      ahead = kept;
      return Client.PIPELINING;
    } finally {
      lock.unlock();
    }
  }

  @Override
  protected int networkFill(ByteBuffer input) throws IOException {
    lock.lock();
    try {
      ByteBuffer kept = ahead;
      if (kept == null || !kept.hasRemaining()) {
        return super.networkFill(input);
      }
      int count = BufferUtil.append(input, kept);
      if (!kept.hasRemaining()) {
        ahead = null;
      }
      return count;
    } finally {
      lock.unlock();
    }
  }

  private boolean isAhead() {
    lock.lock();
    try {
      return ahead != null && ahead.hasRemaining();
    } finally {
      lock.unlock();
    }
  }

  @Override
  protected SslEndPoint newSslEndPoint() {
    return new Watched();
  }

  /// The decrypted end point, which must not wait for the socket while bytes are buffered.
  private final class Watched extends SslEndPoint {
    @Override
    protected void needsFillInterest() {
      if (isAhead()) {
        getExecutor().execute(getFillInterest()::fillable);
      } else {
        super.needsFillInterest();
      }
    }
  }
}
