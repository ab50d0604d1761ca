/// Settings, rendering and size limits that integrations share.
@NullMarked
package tocsin.integration;

import org.jspecify.annotations.NullMarked;
