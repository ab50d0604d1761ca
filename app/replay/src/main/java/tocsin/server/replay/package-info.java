/// Replays and routing tests: the path from rule to receiver in virtual time. Nothing is sent.
@NullMarked
package tocsin.server.replay;

import org.jspecify.annotations.NullMarked;
