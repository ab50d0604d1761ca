/// Where one incident of an alert ends and the next begins. This package is not API.
///
/// The map `uptime` has the periods in which any member ran, so an outage is a gap in it. `tocsin
/// restore` leaves the time of its backup in the file `restored`. The member copies that into the
/// map, and removes the file after an hour.
@NullMarked
package tocsin.incident.continuity;

import org.jspecify.annotations.NullMarked;
