/// Conventions that the rules and the pipeline share. This package is not API.
@NullMarked
package tocsin.alert.internal;

import org.jspecify.annotations.NullMarked;
