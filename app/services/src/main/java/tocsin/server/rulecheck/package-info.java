/// Checks rules against live data, for `check rules --url`.
@NullMarked
package tocsin.server.rulecheck;

import org.jspecify.annotations.NullMarked;
