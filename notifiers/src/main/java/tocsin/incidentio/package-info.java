/// The incident.io integration.
@NullMarked
package tocsin.incidentio;

import org.jspecify.annotations.NullMarked;
