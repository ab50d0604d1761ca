/// The console: server-rendered pages that scripts update and enhance. Start at [UserInterface].
@NullMarked
package tocsin.server.ui;

import org.jspecify.annotations.NullMarked;
