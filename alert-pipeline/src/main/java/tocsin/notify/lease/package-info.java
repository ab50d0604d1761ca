/// Which member may send: rank delays, leases and minority holds.
@NullMarked
package tocsin.notify.lease;

import org.jspecify.annotations.NullMarked;
