/// Series in memory: where unit tests of rules and replays keep what they load and what rules
/// write.
@NullMarked
package tocsin.rules.memory;

import org.jspecify.annotations.NullMarked;
