/// Inhibition: alerts that mute other alerts while they fire.
@NullMarked
package tocsin.inhibit;

import org.jspecify.annotations.NullMarked;
