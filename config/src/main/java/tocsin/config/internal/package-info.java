/// Settings that have no public type. This package is not API.
@NullMarked
package tocsin.config.internal;

import org.jspecify.annotations.NullMarked;
