/// The directory through which Kubernetes objects reach the server. A sidecar or an offline
/// conversion writes them there, so that the server holds no Kubernetes token.
@NullMarked
package tocsin.server.kubernetes;

import org.jspecify.annotations.NullMarked;
