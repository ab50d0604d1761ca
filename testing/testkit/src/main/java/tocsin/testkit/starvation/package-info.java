/// Tells a test that missed a deadline for lack of CPU from one that found a fault.
@NullMarked
package tocsin.testkit.starvation;

import org.jspecify.annotations.NullMarked;
