/// Who looks after what fires, and who is told when nobody does: acknowledgements of alerts, and
/// since when each receiver knows of them.
@NullMarked
package tocsin.incident;

import org.jspecify.annotations.NullMarked;
