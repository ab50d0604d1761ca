/// Decides which member evaluates a group. This package is not API.
@NullMarked
package tocsin.rules.internal.ownership;

import org.jspecify.annotations.NullMarked;
