/// `alert`, `ack` and `explain`.
@NullMarked
package tocsin.server.cli.alert;

import org.jspecify.annotations.NullMarked;
