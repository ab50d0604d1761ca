/// Remote write ingestion.
@NullMarked
package tocsin.storage.ingest;

import org.jspecify.annotations.NullMarked;
