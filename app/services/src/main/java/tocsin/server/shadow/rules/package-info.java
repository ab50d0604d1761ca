/// Shadow mode for rules: compares the rules that run here with those of a Prometheus or vmalert.
/// `RuleShadow` states how.
@NullMarked
package tocsin.server.shadow.rules;

import org.jspecify.annotations.NullMarked;
