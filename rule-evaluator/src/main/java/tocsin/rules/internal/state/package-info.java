/// The fold that turns results into alerts: it holds them while samples are overdue, and is
/// repeated when they arrive. This package is not API.
@NullMarked
package tocsin.rules.internal.state;

import org.jspecify.annotations.NullMarked;
