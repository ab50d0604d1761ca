/// Deduplicates the samples of highly available Prometheus pairs by electing one replica of each.
///
/// Two pairs with the external labels `cluster="eu"` and `cluster="us"` may each scrape an exporter
/// whose series have `cluster="search"`. Tocsin stores these series from the elected replica of
/// `eu` and from that of `us`. It learns which value is scraped from `up` and from the replicas'
/// names, normally within a scrape or two of a member's start. Until then, `search` counts as a
/// pair.
@NullMarked
package tocsin.storage.ha;

import org.jspecify.annotations.NullMarked;
