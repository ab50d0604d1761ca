/// The email integration: text and HTML over SMTP, with STARTTLS or implicit TLS.
@NullMarked
package tocsin.email;

import org.jspecify.annotations.NullMarked;
