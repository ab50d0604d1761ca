/// The Jira integration: one issue for a group, created, updated, resolved, reopened.
///
/// Jira treats a request with an expired token as anonymous, and finds no issues. Tocsin counts
/// that as an authentication error and retries.
@NullMarked
package tocsin.jira;

import org.jspecify.annotations.NullMarked;
