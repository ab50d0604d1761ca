/// The Jira integration: one issue for a group, created, updated, resolved, reopened.
@NullMarked
package tocsin.jira;

import org.jspecify.annotations.NullMarked;
