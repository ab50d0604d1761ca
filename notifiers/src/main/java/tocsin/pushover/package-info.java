/// The Pushover integration.
///
/// Pushover blocks addresses that break its limits, so each member keeps to them:
///
/// | Limit | What a member does |
/// |---|---|
/// | Two requests at once | All receivers with the same `http_config` share them. Members behind one address have two each |
/// | Five seconds before a retry | The integration pauses for at least that long after a failure |
/// | No repeats of a refused request | After three refusals in a row, an integration tries that token and user once a minute, and fails other messages at once. A reload resets this |
@NullMarked
package tocsin.pushover;

import org.jspecify.annotations.NullMarked;
