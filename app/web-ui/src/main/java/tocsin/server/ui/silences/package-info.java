/// Pages that list, create, edit and expire silences.
@NullMarked
package tocsin.server.ui.silences;

import org.jspecify.annotations.NullMarked;
