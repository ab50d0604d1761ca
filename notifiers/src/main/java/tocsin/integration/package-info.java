/// The kinds of integration there are, and what they have in common.
@NullMarked
package tocsin.integration;

import org.jspecify.annotations.NullMarked;
