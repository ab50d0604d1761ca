package tocsin.http;

import java.time.Instant;

/// A response of an OAuth 2 server.
///
/// @param until when to replace the access token
/// @param refreshToken empty unless the server issued a new one
record IssuedToken(String token, Instant until, String refreshToken) {}
