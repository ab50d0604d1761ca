/// `check rules`, `test rules` and `replay`.
@NullMarked
package tocsin.server.cli.rules;

import org.jspecify.annotations.NullMarked;
