/// Checks the logic of rules for `check rules`, and with `--url` also their live data.
@NullMarked
package tocsin.server.rulecheck;

import org.jspecify.annotations.NullMarked;
