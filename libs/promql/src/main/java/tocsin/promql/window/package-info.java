/// Functions of ranges: each sees the samples of one series in one window.
@NullMarked
package tocsin.promql.window;

import org.jspecify.annotations.NullMarked;
