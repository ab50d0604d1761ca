package tocsin.layout.internal;

import tocsin.alert.Alert;
import tocsin.integration.CommonLabels;
import tocsin.integration.TextLimit;
import tocsin.labels.Labels;

import java.util.List;
import java.util.Locale;

/// Says how bad, what and where: `[CRITICAL] DiskFull on db1, db2 +3 in eu`.
final class Headline {
    /// A locked phone shows about two lines of 45 characters.
    private static final int MAX_LENGTH = 90;

    private static final int MAX_NAME = 44;
    private static final int MAX_SEVERITY = 12;

    /// The labels that name a place, most specific first.
    private static final List<String> PLACES =
            List.of(
                    "deployment",
                    "statefulset",
                    "daemonset",
                    "cronjob",
                    "job_name",
                    "horizontalpodautoscaler",
                    "persistentvolumeclaim",
                    "pod",
                    "node",
                    "nodename",
                    "host",
                    "hostname",
                    "instance",
                    "service",
                    "service.name",
                    "service_name",
                    "namespace",
                    "job");

    private static final List<String> SITES =
            List.of("cluster", "region", "datacenter", "site", "env", "environment");

    private Headline() {}

    /// @param alerts the most important first
    /// @param resolved how many of the last ones have resolved
    static String of(List<Alert> alerts, int resolved) {
        boolean fires = resolved < alerts.size();
        List<Alert> shown = fires ? alerts.subList(0, alerts.size() - resolved) : alerts;
        Alert first = shown.getFirst();
        List<Labels> alike =
                shown.stream()
                        .filter(each -> each.name().equals(first.name()))
                        .map(Alert::labels)
                        .toList();
        String severity = first.labels().get("severity").toUpperCase(Locale.ROOT);
        String state =
                severity.isBlank() || severity.equals("NONE") || severity.equals("RESOLVED")
                        ? "FIRING"
                        : severity;
        String what =
                "["
                        + (fires ? shorten(state, MAX_SEVERITY) : "RESOLVED")
                        + "] "
                        + (first.name().isEmpty() ? "Alert" : shorten(first.name(), MAX_NAME));
        String others =
                (shown.size() > alike.size()
                                ? ", "
                                        + (shown.size() - alike.size())
                                        + (shown.size() - alike.size() == 1
                                                ? " other alert"
                                                : " other alerts")
                                : "")
                        + (fires && resolved > 0 ? " (" + resolved + " resolved)" : "");
        String headline = what + where(alike, MAX_LENGTH - what.length());
        String site = site(alike);
        for (String optional :
                List.of(
                        headline.length() + site.length() + others.length() <= MAX_LENGTH
                                ? site
                                : "",
                        others)) {
            headline += headline.length() + optional.length() <= MAX_LENGTH ? optional : "";
        }
        return headline;
    }

    /// Names one place, or two short ones, and counts the other alerts.
    private static String where(List<Labels> alerts, int room) {
        List<String> places =
                alerts.stream()
                        .map(Headline::place)
                        .filter(each -> !each.isBlank())
                        .distinct()
                        .limit(2)
                        .toList();
        if (places.isEmpty()) {
            return alerts.size() == 1 ? "" : " ×" + alerts.size();
        }
        List<String> named =
                String.join(", ", places).length() <= room / 2 ? places : places.subList(0, 1);
        String rest = alerts.size() > named.size() ? " +" + (alerts.size() - named.size()) : "";
        return " on "
                + shorten(String.join(", ", named), Math.max(8, room - rest.length() - 4))
                + rest;
    }

    private static String place(Labels labels) {
        for (String name : PLACES) {
            if (!labels.get(name).isEmpty() && !namesTheExporter(name, labels)) {
                return labels.get(name);
            }
        }
        Labels rest =
                labels.filter(name ->
                        !name.equals(Labels.ALERT_NAME)
                                && !name.equals("severity")
                                && !name.equals("prometheus")
                                && !name.startsWith("tocsin_")
                                && !SITES.contains(name));
        return rest.isEmpty() ? "" : rest.name(0) + "=" + rest.value(0);
    }

    /// In Kubernetes, a series about a node or workload also has the labels of the pod that exports
    /// it.
    private static boolean namesTheExporter(String name, Labels labels) {
        boolean isState = labels.get("job").contains("kube-state-metrics");
        return switch (name) {
            case "instance", "service" -> isState;
            case "pod" -> labels.get(name).contains(isState ? "kube-state-metrics" : "exporter");
            default -> false;
        };
    }

    private static String site(List<Labels> alerts) {
        Labels shared = CommonLabels.of(alerts);
        return SITES.stream()
                .filter(shared::has)
                .findFirst()
                .map(name -> " in " + shorten(shared.get(name), MAX_NAME))
                .orElse("");
    }

    private static String shorten(String text, int length) {
        return new TextLimit(length, TextLimit.Unit.UTF16).cut(Lines.of(text, 12 * length));
    }
}
