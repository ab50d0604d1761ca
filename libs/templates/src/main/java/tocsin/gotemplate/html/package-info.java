/// Context-aware HTML escaping, with the output of Alertmanager's HTML templates.
///
/// `MarkupScanner` reads literal text to find the `Position` of each action. `FlowAnalysis` merges
/// positions across branches and appends the `Encoding`s of each position to its pipeline. The
/// algorithm and the error texts are those of Go's `html/template`; see NOTICE.
@NullMarked
package tocsin.gotemplate.html;

import org.jspecify.annotations.NullMarked;
