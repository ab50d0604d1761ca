/// The VictorOps (Splunk On-Call) integration.
@NullMarked
package tocsin.victorops;

import org.jspecify.annotations.NullMarked;
