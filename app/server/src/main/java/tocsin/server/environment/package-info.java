/// The real environment of a member: threads, sockets, the data directory and telemetry.
@NullMarked
package tocsin.server.environment;

import org.jspecify.annotations.NullMarked;
