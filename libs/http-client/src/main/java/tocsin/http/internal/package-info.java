/// Process-wide settings of the HTTP client. This package is not API: its types can change in any
/// release.
@NullMarked
package tocsin.http.internal;

import org.jspecify.annotations.NullMarked;
