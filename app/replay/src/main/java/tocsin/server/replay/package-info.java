/// Replays and routing tests: the path from rule to receiver in virtual time. Nothing is sent.
///
/// A replay without a scope keeps the scope of every running group, also in a file that it
/// replaces. It adds the routes of teams to a pasted `alertmanager.yml`.
///
/// A group of the earlier rules is evaluated at the same times as the group of that name in the
/// changed ones.
@NullMarked
package tocsin.server.replay;

import org.jspecify.annotations.NullMarked;
