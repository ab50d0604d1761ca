/// The email integration: text and HTML over SMTP, with STARTTLS or implicit TLS.
///
/// Mail opens a connection for each attempt, and tries each allowed address of the smarthost until
/// one of them answers.
///
/// OAuth 2 tokens are cached. Each member renews its access token shortly before it expires, and at
/// once if the mail server rejects it. While no token can be fetched, the mail is retried.
@NullMarked
package tocsin.email;

import org.jspecify.annotations.NullMarked;
