/// The built-in layout: one model of a message, which Slack and mail render. This package is not
/// API.
@NullMarked
package tocsin.layout.internal;

import org.jspecify.annotations.NullMarked;
