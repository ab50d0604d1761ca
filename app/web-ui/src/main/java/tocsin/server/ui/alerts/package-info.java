/// The alert list, alert details and acknowledgements.
@NullMarked
package tocsin.server.ui.alerts;

import org.jspecify.annotations.NullMarked;
