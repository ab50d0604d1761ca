/// Finds valid routes, matchers and inhibition rules that cannot do what their author meant. This
/// package is not API.
@NullMarked
package tocsin.config.lint;

import org.jspecify.annotations.NullMarked;
