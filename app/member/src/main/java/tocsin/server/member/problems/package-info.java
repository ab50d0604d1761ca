/// Finds the problems of rules, senders, peers and the disk.
///
/// This package is not API.
@NullMarked
package tocsin.server.member.problems;

import org.jspecify.annotations.NullMarked;
