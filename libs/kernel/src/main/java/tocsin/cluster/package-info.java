/// A member's view of the cluster, and how work is divided among the members in it.
@NullMarked
package tocsin.cluster;

import org.jspecify.annotations.NullMarked;
