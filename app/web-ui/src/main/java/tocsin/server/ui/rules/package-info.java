/// Pages for rules, their evaluation history and replays.
@NullMarked
package tocsin.server.ui.rules;

import org.jspecify.annotations.NullMarked;
