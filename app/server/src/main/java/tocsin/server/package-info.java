/// The entry point. `Main` runs a subcommand or starts a member. It is the only public API in
/// `tocsin.server` and its subpackages.
@NullMarked
package tocsin.server;

import org.jspecify.annotations.NullMarked;
