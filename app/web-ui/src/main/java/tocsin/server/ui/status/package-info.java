/// Pages for routes, receivers, the cluster and the process.
@NullMarked
package tocsin.server.ui.status;

import org.jspecify.annotations.NullMarked;
