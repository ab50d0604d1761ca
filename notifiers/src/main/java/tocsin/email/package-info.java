/// The email integration: text and HTML over SMTP, with STARTTLS or implicit TLS.
///
/// Mail opens a connection for each attempt, and tries each allowed address of the smarthost until
/// one of them answers.
@NullMarked
package tocsin.email;

import org.jspecify.annotations.NullMarked;
