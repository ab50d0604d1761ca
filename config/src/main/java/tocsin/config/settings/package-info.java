/// Reads `tocsin.yml`.
@NullMarked
package tocsin.config.settings;

import org.jspecify.annotations.NullMarked;
