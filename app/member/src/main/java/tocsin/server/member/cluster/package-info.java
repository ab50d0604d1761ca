/// A member's replicated maps, and its view of its peers.
@NullMarked
package tocsin.server.member.cluster;

import org.jspecify.annotations.NullMarked;
