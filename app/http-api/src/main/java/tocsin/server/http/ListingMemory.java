package tocsin.server.http;

import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import java.io.IOException;
import tocsin.memory.MemoryBudget;
import tocsin.memory.MemoryLease;
import tocsin.memory.MemoryPool;
import tocsin.memory.MemoryUse;

/// Memory for the lists that a request builds. It is released when the response has been sent.
public final class ListingMemory implements Filter {
  private static final ScopedValue<MemoryLease> LEASE = ScopedValue.newInstance();

  private final MemoryPool pool;

  ListingMemory(MemoryBudget budget) {
    pool = budget.pool(MemoryUse.LISTINGS);
  }

  /// Reserves bytes for the current thread's request, if it has one.
  ///
  /// @throws tocsin.memory.MemoryLimitException if they do not fit
  public static void reserve(long bytes) {
    if (LEASE.isBound()) {
      LEASE.get().grow(bytes);
    }
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    try (MemoryLease lease = pool.lease()) {
      ScopedValue.where(LEASE, lease)
          .call(() -> {
            chain.doFilter(request, response);
            return lease;
          });
    } catch (IOException | ServletException | RuntimeException e) {
      throw e;
    } catch (Exception e) {
      throw new ServletException(e);
    }
  }
}
