package tocsin.server.http;

import io.dropwizard.jetty.HttpConnectorFactory;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpCompliance;
import org.eclipse.jetty.http.HttpException;
import org.eclipse.jetty.http.HttpParser;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.internal.HttpConnection;
import org.eclipse.jetty.util.BufferUtil;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;

/// A connector that charges large HTTP/1 request headers to the memory budget while Jetty parses
/// them. Otherwise every connection could hold several MiB before any handler runs.
class MeteredConnector extends HttpConnectorFactory {
  private static final int FREE_BYTES = 8 << 10;

  /// The size of parsed fields, relative to their bytes.
  private static final int EXPANSION = 8;

  private final MemoryPool pool;

  MeteredConnector(MemoryBudget budget) {
    pool = budget.pool(MemoryUse.LISTINGS);
  }

  @Override
  protected HttpConnectionFactory buildHttpConnectionFactory(HttpConfiguration config) {
    HttpConnectionFactory defaults = super.buildHttpConnectionFactory(config);
    var factory =
        new HttpConnectionFactory(defaults.getHttpConfiguration()) {
          @Override
          public Connection newConnection(Connector connector, EndPoint endPoint) {
            return configure(
                metered(getHttpConfiguration(), connector, endPoint), connector, endPoint);
          }
        };
    factory.setInputBufferSize(defaults.getInputBufferSize());
    return factory;
  }

  private HttpConnection metered(HttpConfiguration config, Connector connector, EndPoint endPoint) {
    MemoryLease memory = pool.lease();
    return new HttpConnection(config, connector, endPoint) {
      @Override
      protected HttpParser newHttpParser(HttpCompliance compliance) {
        var handler = (HttpParser.RequestHandler) super.newHttpParser(compliance).getHandler();
        var parser = new Parser(handler, config, memory, endPoint);
        parser.setHeaderCacheSize(config.getHeaderCacheSize());
        return parser;
      }

      @Override
      public void onClose(Throwable cause) {
        memory.close();
        super.onClose(cause);
      }
    };
  }

  /// A parser keeps its buffers between requests, so the largest header stays charged until the
  /// connection closes.
  private static final class Parser extends HttpParser {
    private final MemoryLease memory;
    private final EndPoint endPoint;

    Parser(
        RequestHandler handler, HttpConfiguration config, MemoryLease memory, EndPoint endPoint) {
      super(handler, config.getRequestHeaderSize(), config.getHttpCompliance());
      this.memory = memory;
      this.endPoint = endPoint;
    }

    @Override
    public boolean parseNext(ByteBuffer buffer) {
      boolean handle = super.parseNext(buffer);
      long more = (long) EXPANSION * (getHeaderLength() - FREE_BYTES) - memory.size();
      if (more > 0 && !memory.tryGrow(more) && inHeaderState()) {
        BufferUtil.clear(buffer);
        badMessage(
            new HttpException.RuntimeException(
                HttpStatus.SERVICE_UNAVAILABLE_503,
                "not enough memory for a large request header"));
      }
      if (more > 0 && !endPoint.isOpen()) {
        memory.close(); // The connection was closed concurrently.
      }
      return handle;
    }
  }
}
