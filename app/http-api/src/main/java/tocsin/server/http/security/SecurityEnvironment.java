package tocsin.server.http.security;

import java.util.function.Function;
import java.util.random.RandomGenerator;
import tocsin.http.Network;

/// What authentication needs from the rest of the server.
///
/// @param prefix the route prefix: empty, or `/x/y`
/// @param externalUrl the URL that browsers use, without a trailing slash, given whether the server
///   uses TLS
/// @param network for requests to the OpenID Connect provider, and for the time
/// @param random must be cryptographically secure
public record SecurityEnvironment(
    String prefix,
    Function<Boolean, String> externalUrl,
    Network network,
    RandomGenerator random) {}
