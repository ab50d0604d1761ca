/// Decides when a group is evaluated: interval, settle, dependencies, reload, catch-up and rewind.
/// This package is not API.
@NullMarked
package tocsin.rules.internal.schedule;

import org.jspecify.annotations.NullMarked;
