/// `tocsin check PATH...`: recognises files, and checks them together with the readers of the
/// server.
@NullMarked
package tocsin.server.cli.check;

import org.jspecify.annotations.NullMarked;
