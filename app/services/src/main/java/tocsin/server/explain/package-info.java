/// Explanations, history searches and the noise report, as the API and the pages share them.
///
/// A team sees another team's inhibiting alert only as "an alert outside your scope", and a wider
/// silence only in the history of the alerts that it muted. It learns that a missed incident was
/// muted, but not by what. Only a reader without a scope learns that a metric exists outside one.
@NullMarked
package tocsin.server.explain;

import org.jspecify.annotations.NullMarked;
