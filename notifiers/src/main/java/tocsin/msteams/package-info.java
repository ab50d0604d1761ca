/// The Microsoft Teams integrations: Office 365 connectors and Workflows.
@NullMarked
package tocsin.msteams;

import org.jspecify.annotations.NullMarked;
