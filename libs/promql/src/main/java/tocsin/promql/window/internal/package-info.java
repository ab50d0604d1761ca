/// Long windows that rules keep, in condensed form, between evaluations. This package is not API.
@NullMarked
package tocsin.promql.window.internal;

import org.jspecify.annotations.NullMarked;
