/// The path of an alert: what each stage decided, what nearly applied, and why it was sent.
@NullMarked
package tocsin.server.explain.path;

import org.jspecify.annotations.NullMarked;
