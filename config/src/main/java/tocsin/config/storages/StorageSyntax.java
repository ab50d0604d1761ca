package tocsin.config.storages;

import java.util.Optional;
import tocsin.config.settings.Storages;
import tocsin.rules.ExpressionSyntax;
import tocsin.rules.QueryLanguage;
import tocsin.rules.RuleGroupSpec;

/// Checks each group in the language of its storage.
///
/// @param promql checks PromQL and templates
/// @param ofTeam whether the groups must be confined to a team
public record StorageSyntax(ExpressionSyntax promql, Storages storages, boolean ofTeam)
    implements ExpressionSyntax {
  @Override
  public void check(String text) {
    promql.check(text);
  }

  @Override
  public void checkTemplate(String alert, String text) {
    promql.checkTemplate(alert, text);
  }

  @Override
  public boolean quotesLogs(String template) {
    return promql.quotesLogs(template);
  }

  @Override
  public ExpressionSyntax ofGroup(String file, String group, RuleGroupSpec.Extensions extensions) {
    Optional<Storages.Storage> remote =
        storages
            .named(storages.of(file, group, extensions.logsQl()))
            .filter(each -> each.source() instanceof Storages.Source.Query);
    QueryLanguage language = remote.map(Storages.Storage::language).orElse(QueryLanguage.PROMQL);
    if (extensions.logsQl() && language != QueryLanguage.LOGSQL) {
      throw new IllegalArgumentException(
          "\"type: vlogs\" needs a query storage with \"language: logsql\": the only"
              + " one, or one that storage.groups chooses");
    }
    if (!extensions.sourceTenants().isEmpty()) {
      // Only the API knows whether a group's author may read those tenants.
      boolean allowed =
          ofTeam
              && file.startsWith("api://")
              && !extensions.changesRequests()
              && storages.of(file, group, extensions.logsQl()).equals(Storages.LOCAL);
      return allowed ? promql : ExpressionSyntax.super.ofGroup(file, group, extensions);
    }
    if (remote.isEmpty()) {
      return promql.ofGroup(file, group, extensions);
    }
    if (ofTeam && extensions.changesRequests()) {
      throw new IllegalArgumentException("a team's group cannot set \"params\" or \"headers\"");
    }
    boolean needsMatcher = ofTeam && !remote.get().multiTenant();
    if (needsMatcher && language == QueryLanguage.LOGQL) {
      throw new IllegalArgumentException("a team's rules on Loki need a storage with multi_tenant");
    }
    return language == QueryLanguage.PROMQL || (needsMatcher && language == QueryLanguage.METRICSQL)
        ? promql
        : ExpressionSyntax.unparsed(language);
  }
}
