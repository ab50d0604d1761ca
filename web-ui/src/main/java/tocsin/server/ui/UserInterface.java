package tocsin.server.ui;

import tocsin.labels.Matcher;
import tocsin.routing.Route;
import tocsin.server.api.alertmanager.Alerting;
import tocsin.server.api.alertmanager.ClusterStatus;
import tocsin.server.api.prometheus.Numbers;
import tocsin.server.api.tocsin.Explaining;
import tocsin.server.api.tocsin.Outgoing;
import tocsin.server.api.tocsin.Responding;
import tocsin.server.api.tocsin.RuleStand;
import tocsin.server.ui.alerts.AcksPage;
import tocsin.server.ui.alerts.AlertsPage;
import tocsin.server.ui.alerts.Snapshots;
import tocsin.server.ui.explain.HistoryPage;
import tocsin.server.ui.explain.WhyPage;
import tocsin.server.ui.graph.GraphPage;
import tocsin.server.ui.graph.Queries;
import tocsin.server.ui.page.Assets;
import tocsin.server.ui.page.Banner;
import tocsin.server.ui.page.BannerPage;
import tocsin.server.ui.page.ForeignCalls;
import tocsin.server.ui.page.Rendering;
import tocsin.server.ui.page.SameOrigin;
import tocsin.server.ui.page.TypedMatchers;
import tocsin.server.ui.rules.LedgerPage;
import tocsin.server.ui.rules.ReplayPage;
import tocsin.server.ui.rules.RulesPage;
import tocsin.server.ui.silences.SilenceForms;
import tocsin.server.ui.silences.SilencesPage;
import tocsin.server.ui.status.Build;
import tocsin.server.ui.status.ClusterOverview;
import tocsin.server.ui.status.HealthChecks;
import tocsin.server.ui.status.Received;
import tocsin.server.ui.status.ReceiverPage;
import tocsin.server.ui.status.RoutesPage;
import tocsin.server.ui.status.StatusPages;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/// All pages, as resources for the HTTP server.
public final class UserInterface {
    private UserInterface() {}

    /// What the pages show, each behind the narrowest port.
    ///
    /// @param matchers reads a list of matchers, and throws IllegalArgumentException
    /// @param queries of the expression browser
    /// @param explaining says why somebody was, or was not, paged
    /// @param routes the routing tree in force
    /// @param responding says who looks after which alerts
    /// @param rules their groups, how those ran, and what is wrong with rule files
    /// @param replaying rules and routing over history
    /// @param received what the built-in receiver of the demo got, newest first
    /// @param outgoing how each integration of each receiver does, and what waits for it
    /// @param externalOrigin scheme, host and port under which people reach this server
    public record Ports(
            Alerting alerting,
            Supplier<ClusterStatus> cluster,
            RuleStand rules,
            ReplayPage.Replaying replaying,
            Queries queries,
            Explaining explaining,
            Responding responding,
            Supplier<Route> routes,
            Supplier<List<Received>> received,
            Outgoing outgoing,
            Function<String, List<Matcher>> matchers,
            Build build,
            String externalOrigin) {}

    /// The pages over these ports.
    public static List<Object> pages(Ports ports) {
        var assets = new Assets();
        var matchers = new TypedMatchers(ports.matchers());
        Supplier<ClusterOverview> cluster =
                () -> ClusterOverview.of(ports.cluster().get(), ports.rules().members());
        var checks =
                new ArrayList<>(
                        new HealthChecks(ports.outgoing(), ports.rules(), ports.build(), cluster)
                                .all());
        var render = new Rendering(assets, new Banner(checks, ports.alerting()::now));
        var snapshots = new Snapshots(ports.alerting(), ports.responding());
        var origin = new SameOrigin(ports.externalOrigin());
        return List.of(
                assets,
                new ForeignCalls(origin),
                new BannerPage(render),
                new AlertsPage(snapshots, matchers, ports.outgoing(), render),
                new AcksPage(ports.responding(), snapshots, origin, render),
                new SilencesPage(
                        new SilenceForms(ports.alerting(), snapshots, matchers), origin, render),
                new RulesPage(ports.rules(), ports.alerting()::now, render),
                new LedgerPage(ports.rules(), ports.alerting()::now, render),
                new ReplayPage(ports.replaying(), ports.alerting()::now, origin, render),
                new GraphPage(
                        ports.queries(), ports.alerting()::now, Numbers::sample, render, assets),
                new WhyPage(ports.explaining(), ports.alerting()::now, render),
                new HistoryPage(ports.explaining(), matchers, ports.alerting()::now, render),
                new RoutesPage(ports.routes(), matchers, render),
                new ReceiverPage(ports.outgoing(), origin, render),
                new StatusPages(
                        ports.alerting(),
                        cluster,
                        ports.outgoing(),
                        ports.received(),
                        ports.build(),
                        snapshots,
                        render));
    }
}
