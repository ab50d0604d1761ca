package tocsin.config.web;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import tocsin.config.web.Authentication.BearerToken;
import tocsin.config.web.Authentication.Oidc;
import tocsin.config.web.Authentication.RoleMapping;
import tocsin.config.web.Authentication.TrustedProxy;
import tocsin.config.web.WebConfig.RateLimit;
import tocsin.config.web.WebConfig.Tls;

/// Finds the ways in which a web configuration allows more than the previous one.
final class Widenings {
  private static final String TLS = "tls_server_config.";

  private final List<Widening> found = new ArrayList<>();

  /// One way in which access is wider.
  ///
  /// @param setting the dotted path of the responsible key; empty for the file as a whole
  /// @param needsValue whether it is too drastic to follow from a key that is merely missing, as it
  ///   is in a partly written file
  record Widening(String setting, String effect, boolean needsValue) {}

  private Widenings() {}

  static List<Widening> between(WebConfig before, WebConfig after) {
    var widenings = new Widenings();
    widenings.authentication(before, after);
    widenings.rateLimit(before.rateLimit(), after.rateLimit());
    widenings.headers(before, after);
    // Without the section, a running server keeps its TLS settings.
    if (before.tls().isPresent() && after.tls().isPresent()) {
      widenings.tls(before.tls().get(), after.tls().get());
    }
    return List.copyOf(widenings.found);
  }

  private void add(String setting, String effect) {
    found.add(new Widening(setting, effect, false));
  }

  private void addDrastic(String setting, String effect) {
    found.add(new Widening(setting, effect, true));
  }

  private void authentication(WebConfig before, WebConfig after) {
    if (!before.requiresAuthentication()) {
      return;
    }
    if (!after.requiresAuthentication()) {
      addDrastic("", "authentication is off");
      return;
    }
    users(before, after);
    Authentication old = before.authentication();
    after.authentication().tokens().forEach(token -> token(old.tokens(), token));
    after.authentication().oidc().ifPresent(oidc -> oidc(old.oidc(), oidc));
    after.authentication().proxy().ifPresent(proxy -> proxy(old.proxy(), proxy));
  }

  private void users(WebConfig before, WebConfig after) {
    for (String user : after.users().keySet()) {
      Grant role = after.grant(user);
      String effect = "user \"%s\" has the role %s".formatted(user, role);
      if (!before.users().containsKey(user)) {
        add("basic_auth_users", effect);
      } else if (losesScope(before.grant(user), role)) {
        addDrastic("roles." + user + ".scope", effect);
      } else if (!before.grant(user).includes(role)) {
        addDrastic("roles", effect);
      }
    }
  }

  /// That is how a file looks that was cut off before `scope`.
  private static boolean losesScope(Grant before, Grant after) {
    return before.scope().isPresent() && after.scope().isEmpty();
  }

  private void token(List<BearerToken> before, BearerToken token) {
    String effect = "token \"%s\" has the role %s".formatted(token.name(), token.grant());
    if (before.stream()
        .anyMatch(
            old -> old.name().equals(token.name()) && losesScope(old.grant(), token.grant()))) {
      addDrastic("bearer_tokens." + token.name() + ".scope", effect);
    } else if (before.stream()
        .noneMatch(old -> old.name().equals(token.name()) && old.grant().includes(token.grant()))) {
      add("bearer_tokens", effect);
    }
  }

  private void oidc(Optional<Oidc> before, Oidc after) {
    Oidc old = before.orElse(null);
    if (old == null
        || !old.issuer().equals(after.issuer())
        || !old.clientId().equals(after.clientId())) {
      add("oidc", "users of " + after.issuer() + " can log in");
      return;
    }
    if (!old.groupsClaim().equals(after.groupsClaim())) {
      add("oidc.groups_claim", "groups come from another claim");
    }
    if (!old.usernameClaims().containsAll(after.usernameClaims())) {
      add("oidc.username_claim", "user names come from another claim");
    }
    if (after.sessionDuration().compareTo(old.sessionDuration()) > 0) {
      add("oidc.session_duration", "sessions last longer");
    }
    roles("oidc.", old.roles(), after.roles());
  }

  private void proxy(Optional<TrustedProxy> before, TrustedProxy after) {
    TrustedProxy old = before.orElse(null);
    if (old == null) {
      add("trusted_proxy", "a proxy can act as any user");
      return;
    }
    if (!ranges(old).containsAll(ranges(after))) {
      add("trusted_proxy.addresses", "other addresses can act as any user");
    }
    if (!old.userHeader().equalsIgnoreCase(after.userHeader())
        || !old.groupsHeader().equals(after.groupsHeader())) {
      add("trusted_proxy", "other headers are trusted");
    }
    if (!old.groupsSeparator().equals(after.groupsSeparator())) {
      add("trusted_proxy.groups_separator", "the groups header is split differently");
    }
    roles("trusted_proxy.", old.roles(), after.roles());
  }

  private static List<String> ranges(TrustedProxy proxy) {
    return proxy.addresses().stream().map(Object::toString).toList();
  }

  private void roles(String section, RoleMapping before, RoleMapping after) {
    if (before.defaultScope().isPresent()
        && after.defaultRole().isPresent()
        && after.defaultScope().isEmpty()) {
      addDrastic(section + "default_role.scope", "the default role has no scope");
    }
    raised(before.grantsOf(List.of()), after.grantsOf(List.of()))
        .ifPresent(role -> add(section + "default_role", "the default role is " + role));
    var groups = new TreeSet<>(before.groups().keySet());
    groups.addAll(after.groups().keySet());
    for (String group : groups) {
      if (before.scopes().containsKey(group)
          && after.groups().containsKey(group)
          && !after.scopes().containsKey(group)) {
        addDrastic(
            section + "group_roles." + group + ".scope",
            "group \"%s\" has no scope".formatted(group));
      }
      raised(before.grantsOf(List.of(group)), after.grantsOf(List.of(group)))
          .ifPresent(role ->
              add(section + "group_roles", "group \"%s\" has the role %s".formatted(group, role)));
    }
  }

  private static Optional<Grant> raised(List<Grant> before, List<Grant> after) {
    return after.stream()
        .filter(grant -> before.stream().noneMatch(old -> old.includes(grant)))
        .findFirst();
  }

  private void rateLimit(Optional<RateLimit> before, Optional<RateLimit> after) {
    if (before.isEmpty()) {
      return;
    }
    if (after.isEmpty()) {
      add("rate_limit.interval", "requests are not limited");
    } else if (after.get().interval().compareTo(before.get().interval()) < 0
        || after.get().burst() > before.get().burst()) {
      add("rate_limit", "the rate limit is higher");
    }
  }

  private void headers(WebConfig before, WebConfig after) {
    var names = new TreeSet<>(before.headers().keySet());
    names.addAll(after.headers().keySet());
    for (String name : names) {
      String old = before.headers().get(name);
      String now = after.headers().get(name);
      // A blank header replaces the one that Tocsin sets.
      if (old == null ? "".equals(now) : !old.equals(now)) {
        add("http_server_config.headers." + name, "the header " + name + " is changed or removed");
      }
    }
  }

  private void tls(Tls before, Tls after) {
    if (!before.protocols().containsAll(after.protocols())) {
      add(TLS + "min_version", "other TLS versions are accepted");
    }
    if (allowsMore(before.ciphers(), after.ciphers())) {
      add(TLS + "cipher_suites", "other cipher suites are accepted");
    }
    if (allowsMore(before.groups(), after.groups())) {
      add(TLS + "curve_preferences", "other curves are accepted");
    }
    if ((before.clientAuth().isRequired() && !after.clientAuth().isRequired())
        || (before.clientAuth().isVerified() && !after.clientAuth().isVerified())) {
      addDrastic(TLS + "client_auth_type", "clients need no verified certificate");
    } else if (before.clientAuth().isVerified()) {
      if (before.clientAuthorities().isPresent() && !after.clientAuthorities().isPresent()) {
        addDrastic(TLS + "client_ca_file", "certificates of public CAs are accepted");
      }
      if (allowsMore(before.allowedSans(), after.allowedSans())) {
        addDrastic(TLS + "client_allowed_sans", "certificates with other names are accepted");
      }
    }
  }

  /// Compares two allow lists, of which an empty one allows everything.
  private static boolean allowsMore(Collection<String> before, Collection<String> after) {
    return !before.isEmpty() && (after.isEmpty() || !before.containsAll(after));
  }
}
