/// Helpers for integrations. This package is not API.
@NullMarked
package tocsin.integration.internal;

import org.jspecify.annotations.NullMarked;
