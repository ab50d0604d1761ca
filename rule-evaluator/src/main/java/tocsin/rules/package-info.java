/// Rule groups, their schedule, and the state machine of alerting rules.
@NullMarked
package tocsin.rules;

import org.jspecify.annotations.NullMarked;
