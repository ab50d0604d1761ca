/// The HTTP client: `http_config`, destination rules and the classification of responses.
///
/// | The server or the network | The client |
/// |---|---|
/// | ends a connection with `GOAWAY` after it accepted the request | waits for the response |
/// | refuses the request, or excludes it with `GOAWAY` | sends it again, up to eight times within the request's timeout |
/// | closes a connection without a response | reports an unknown outcome. A `GET` or a request to a storage is first repeated once |
/// | responds before it has read the whole body, for example with 413 | uses that response |
/// | goes silent | reports an unknown outcome at the timeout, and closes that connection and all idle ones to the server |
/// | gets a new address | uses it for each new connection. A connection takes requests for at most five minutes |
///
/// OAuth 2 servers may respond with JSON or a form, `endpoint_params` can override `grant_type`,
/// and tokens are always sent as `Bearer`.
@NullMarked
package tocsin.http;

import org.jspecify.annotations.NullMarked;
