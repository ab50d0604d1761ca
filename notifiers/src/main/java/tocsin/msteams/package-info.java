/// The Microsoft Teams integrations: connectors, and the workflows that came after them.
@NullMarked
package tocsin.msteams;

import org.jspecify.annotations.NullMarked;
