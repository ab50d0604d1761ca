/// One member of a cluster, from a sample to a notification. Start at [Member].
@NullMarked
package tocsin.server.member;

import org.jspecify.annotations.NullMarked;
