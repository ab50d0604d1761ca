/// The alert pipeline, and what shares its loop.
@NullMarked
package tocsin.server.member.alerts;

import org.jspecify.annotations.NullMarked;
