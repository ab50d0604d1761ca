/// What delivery offers beyond its released types. This package is not API.
@NullMarked
package tocsin.notify.internal;

import org.jspecify.annotations.NullMarked;
