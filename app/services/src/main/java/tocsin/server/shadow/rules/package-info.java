/// Shadow mode for rules: compares the rules that run here with those of a Prometheus or vmalert.
/// `RuleShadow` states how.
///
/// Alerts are compared with the labels that they are sent with. A recording rule is evaluated at
/// the time of the server's newest result that is older than `tolerance`, and the values must agree
/// to nine digits. A rule that reads recorded series gets them at other times on each side, so its
/// values may differ as long as its input series and their own rules agree. Native histograms are
/// compared by their labels only.
///
/// Without its thresholds, an alerting rule must give every series in Tocsin that it gives in the
/// server. Other values count if the input differs, but not if they come from lag, another replica
/// or another query engine.
///
/// The server's `write_relabel_configs` are applied to the labels that each selector requires, so
/// no series has to exist. A step that depends on another label decides nothing. Queries in
/// templates count if their text is a string, also in `print`, `printf` or a variable.
///
/// If only some remote writes lose a series, the rule is `undecided`, unless Tocsin has a series
/// which shows that they lead elsewhere.
///
/// The `alert_relabel_configs` of both sides are applied to a quiet rule's fixed labels. Any
/// difference in their steps also causes a warning, except in steps that only remove or rewrite
/// external labels.
///
/// A group's `query_offset` is measured to within 5 s. While a group writes nothing, Tocsin's
/// offset is compared with the server's `rule_query_offset`.
@NullMarked
package tocsin.server.shadow.rules;

import org.jspecify.annotations.NullMarked;
