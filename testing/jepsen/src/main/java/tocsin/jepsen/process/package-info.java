/// The processes under test, their peers and the receivers. Everything here uses real time.
@NullMarked
package tocsin.jepsen.process;

import org.jspecify.annotations.NullMarked;
