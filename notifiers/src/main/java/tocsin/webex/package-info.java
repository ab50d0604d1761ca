/// The Webex integration.
@NullMarked
package tocsin.webex;

import org.jspecify.annotations.NullMarked;
