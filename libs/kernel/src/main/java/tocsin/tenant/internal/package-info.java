/// How a scope is named to multi-tenant servers. This package is not API.
@NullMarked
package tocsin.tenant.internal;

import org.jspecify.annotations.NullMarked;
