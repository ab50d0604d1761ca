/// In-memory series for rule unit tests and replays.
@NullMarked
package tocsin.rules.memory;

import org.jspecify.annotations.NullMarked;
