/// Applies the web configuration to the HTTP server: TLS, authentication, headers and the rate
/// limit. Changes take effect without a restart.
///
/// With OpenID Connect, claims that the ID token lacks come from UserInfo. UserInfo may be JSON or
/// a signed JWT. If it fails, the login continues with a warning, provided that the ID token has a
/// user name and, if `group_roles` is set, the groups.
@NullMarked
package tocsin.server.http.security;

import org.jspecify.annotations.NullMarked;
