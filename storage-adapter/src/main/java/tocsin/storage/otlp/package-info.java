/// OTLP metrics ingestion over HTTP.
@NullMarked
package tocsin.storage.otlp;

import org.jspecify.annotations.NullMarked;
