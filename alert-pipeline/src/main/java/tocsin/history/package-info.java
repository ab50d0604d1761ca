/// The event log behind explain, replay and the noise report. Each member appends to its own
/// segment files and copies those of its peers.
///
/// The index takes at most 1/64 of the heap, and covers as many bytes of history as the heap has.
/// Older events are found more slowly.
///
/// A new or wiped member copies the whole history, including that of members that are gone. Peers
/// copy new events about five times a second, and a member that dies takes the rest with it until
/// it returns. Before it answers, a member spends up to 2 seconds fetching its peers' latest
/// events. Equal observations of several members within 5 seconds appear once.
///
/// From 0.4.0, a history record ends with a typed detail, which 0.2.0 and 0.3.0 ignore. A detail of
/// an unknown type is shown only to readers without a scope.
@NullMarked
package tocsin.history;

import org.jspecify.annotations.NullMarked;
