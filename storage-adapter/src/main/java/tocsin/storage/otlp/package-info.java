/// OTLP metrics ingestion over HTTP.
///
/// - In JSON, a point with a value of the wrong type is reported in `partial_success`, and such an
///   exemplar is left out. A number that does not fit an integer field is read as a double, and
///   trace IDs may be hexadecimal or Base64.
/// - An otherwise malformed request gets 400, and a disk failure 503. Both carry a
///   `google.rpc.Status`, in the encoding of the request.
///
/// Delta points are added up as follows:
///
/// | Case | Result |
/// |---|---|
/// | A point's period starts after the last sample, because the exporter was silent | The previous total is repeated just after the start time, so `increase` sees the rise if its window holds that period |
/// | A point is sent again | It counts once |
/// | A point arrives after a newer one | It is added one millisecond after the newest sample, so the counter does not fall. This needs the out-of-order window |
@NullMarked
package tocsin.storage.otlp;

import org.jspecify.annotations.NullMarked;
