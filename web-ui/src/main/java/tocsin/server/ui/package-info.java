/// The pages that people look at: HTML rendered here, complete without a script and refreshed by a
/// small one. Open [UserInterface] first.
@NullMarked
package tocsin.server.ui;

import org.jspecify.annotations.NullMarked;
