/// Calls and SMS through Twilio. This package is not API.
@NullMarked
package tocsin.twilio;

import org.jspecify.annotations.NullMarked;
