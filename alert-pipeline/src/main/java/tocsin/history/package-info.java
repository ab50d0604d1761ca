/// The event log behind explain, replay and the noise report. Each member appends to its own
/// segment files and copies those of its peers.
@NullMarked
package tocsin.history;

import org.jspecify.annotations.NullMarked;
