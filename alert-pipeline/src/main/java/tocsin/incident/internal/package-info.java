/// Where one incident of an alert ends and the next begins. This package is not API.
@NullMarked
package tocsin.incident.internal;

import org.jspecify.annotations.NullMarked;
