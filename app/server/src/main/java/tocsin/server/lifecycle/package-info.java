/// Start-up failures, signals and ordered shutdown.
@NullMarked
package tocsin.server.lifecycle;

import org.jspecify.annotations.NullMarked;
