package tocsin.mesh.wire;

import io.netty.resolver.AddressResolver;
import io.netty.resolver.AddressResolverGroup;
import io.netty.resolver.InetNameResolver;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.concurrent.Promise;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.List;

/// Resolves host names off the network threads. Netty's default would block all connections while a
/// DNS server is unresponsive.
final class AsyncResolver extends AddressResolverGroup<InetSocketAddress> {
  static final AsyncResolver INSTANCE = new AsyncResolver();

  private AsyncResolver() {}

  @Override
  protected AddressResolver<InetSocketAddress> newResolver(EventExecutor executor) {
    return new Lookup(executor).asAddressResolver();
  }

  private static final class Lookup extends InetNameResolver {
    Lookup(EventExecutor executor) {
      super(executor);
    }

    @Override
    protected void doResolve(String host, Promise<InetAddress> promise) {
      beside(promise, () -> InetAddress.getByName(host));
    }

    @Override
    protected void doResolveAll(String host, Promise<List<InetAddress>> promise) {
      beside(promise, () -> List.of(InetAddress.getAllByName(host)));
    }

    private static <T> void beside(Promise<T> promise, Question<T> question) {
      Thread.ofVirtual()
          .name("resolve")
          .start(() -> {
            try {
              promise.trySuccess(question.ask());
            } catch (UnknownHostException | RuntimeException e) {
              promise.tryFailure(e);
            }
          });
    }
  }

  private interface Question<T> {
    T ask() throws UnknownHostException;
  }
}
