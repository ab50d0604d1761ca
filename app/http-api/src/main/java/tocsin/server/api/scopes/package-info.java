/// Decorators that confine the alerting services to the scope of the current request. The API and
/// the console share them. Without a scope they only delegate.
@NullMarked
package tocsin.server.api.scopes;

import org.jspecify.annotations.NullMarked;
