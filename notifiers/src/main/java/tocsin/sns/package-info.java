/// The Amazon SNS integration, its requests signed by Signature Version 4.
@NullMarked
package tocsin.sns;

import org.jspecify.annotations.NullMarked;
