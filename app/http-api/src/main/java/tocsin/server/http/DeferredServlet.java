package tocsin.server.http;

import com.google.common.base.Suppliers;
import jakarta.servlet.GenericServlet;
import jakarta.servlet.Servlet;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// Starts Jersey on demand, on a thread of its own. That is a third of the work of a start, and a
/// member receives alerts and pages without it. Requests wait for it.
final class DeferredServlet extends GenericServlet {
  private static final long serialVersionUID = 1L;

  private final transient FutureTask<Servlet> started;
  private final transient Supplier<Future<Servlet>> starting;

  DeferredServlet(Supplier<Servlet> create) {
    started =
        new FutureTask<>(() -> {
          Servlet servlet = create.get();
          servlet.init(getServletConfig());
          return servlet;
        });
    starting =
        Suppliers.memoize(() -> {
          Thread.ofPlatform().name("api-start").daemon().start(started);
          return started;
        });
  }

  /// Begins the start, and does not wait for it.
  void prepare() {
    var _ = starting.get();
  }

  @Override
  public void service(ServletRequest request, ServletResponse response)
      throws ServletException, IOException {
    try {
      starting.get().get().service(request, response);
    } catch (ExecutionException e) {
      throw new ServletException("the API did not start", e.getCause());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the API is still starting");
    }
  }

  @Override
  public void destroy() {
    if (started.state() == Future.State.SUCCESS) {
      started.resultNow().destroy();
    }
  }
}
