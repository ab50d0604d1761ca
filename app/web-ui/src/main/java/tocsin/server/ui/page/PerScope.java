package tocsin.server.ui.page;

import com.google.common.cache.CacheBuilder;
import com.google.common.cache.CacheLoader;
import com.google.common.cache.LoadingCache;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import tocsin.labels.Scope;

/// One cached value for each scope, so that no caller is served what was read for another. The
/// values of scopes that have not been used recently are dropped.
public final class PerScope<T> {
  private static final int MAX_SCOPES = 512;
  private static final Duration MAX_IDLE = Duration.ofMinutes(1);

  private final T unconfined;
  private final LoadingCache<Scope, T> confined;

  /// @param create makes an empty value, and does not block
  public PerScope(Supplier<T> create) {
    unconfined = create.get();
    confined =
        CacheBuilder.newBuilder()
            .maximumSize(MAX_SCOPES)
            .expireAfterAccess(MAX_IDLE)
            .build(CacheLoader.from(create::get));
  }

  /// The value of a scope, or that of unconfined callers.
  public T of(Optional<Scope> scope) {
    return scope.map(confined::getUnchecked).orElse(unconfined);
  }
}
