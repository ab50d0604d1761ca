/// The built-in layout: one model of a message, which each provider draws in its own markup. This
/// package is not API.
@NullMarked
package tocsin.layout;

import org.jspecify.annotations.NullMarked;
