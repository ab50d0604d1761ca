package tocsin.server.storages;

import tocsin.labels.Matcher;
import tocsin.labels.Scope;
import tocsin.promql.internal.PartitionedSource;
import tocsin.promql.source.SeriesSource;

import java.util.List;
import java.util.function.Function;

/// A multi-tenant storage that is read by remote read.
///
/// @param withoutTenant what is read without a scope
/// @param tenants gives the series of a scope's tenants

public record TenantSource(SeriesSource withoutTenant, Function<Scope, SeriesSource> tenants)
        implements PartitionedSource {
    @Override
    public Selector prepare(List<Matcher> matchers) {
        return withoutTenant.prepare(matchers);
    }

    @Override
    public SeriesSource partOf(Scope scope) {
        return tenants.apply(scope);
    }
}
