/// The real environment of a member: threads, sockets, the data directory and telemetry.
///
/// To keep start-up short, the check of data formats reads only the first chunk of each block chunk
/// file, and the first MiB of each WAL file that the head snapshot covers. Retention still applies
/// to a block with newer data further in.
@NullMarked
package tocsin.server.environment;

import org.jspecify.annotations.NullMarked;
