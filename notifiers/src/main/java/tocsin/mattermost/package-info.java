/// The Mattermost integration.
@NullMarked
package tocsin.mattermost;

import org.jspecify.annotations.NullMarked;
