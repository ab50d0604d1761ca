/// What a member is given: its settings, and an [Environment] that is real or simulated.
@NullMarked
package tocsin.server.member.environment;

import org.jspecify.annotations.NullMarked;
