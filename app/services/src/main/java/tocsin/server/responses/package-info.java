/// The responses of `/api/tocsin`, which the server writes and the command line reads with
/// [ApiJson]. The name of a record component is that of its JSON field, so renaming one changes the
/// API.
@NullMarked
package tocsin.server.responses;

import org.jspecify.annotations.NullMarked;
