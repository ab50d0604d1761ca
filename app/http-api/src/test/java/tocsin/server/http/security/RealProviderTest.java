package tocsin.server.http.security;

import static org.assertj.core.api.Assertions.assertThat;
import static tocsin.server.http.security.SecuredServer.EXTERNAL_URL;
import static tocsin.server.http.security.SecuredServer.cookie;
import static tocsin.server.http.security.SecuredServer.location;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("peers")
class RealProviderTest {
  @Test
  void aLoginBeginsOnOneMemberEndsOnAnotherAndIsValidOnBoth(@TempDir Path folder) throws Exception {
    try (var provider = new Glewlwyd(folder)) {
      provider.setUp(EXTERNAL_URL + "/-/login/callback");
      Path file =
          Files.writeString(
              folder.resolve("web.yml"),
              """
              oidc:
                issuer: %s
                client_id: tocsin
                client_secret: client-secret
                session_secret: the same on all members
                scopes: []
                group_roles: {staff: viewer, sre: editor}
              """
                  .formatted(provider.issuer()));
      try (var first = new SecuredServer(file, InstantSource.system());
          var second = new SecuredServer(file, InstantSource.system())) {
        var started =
            first.send("GET", location(second.send("GET", "/whoami", "Accept", "text/html")));
        String callback = provider.authorize(location(started));
        var completed = second.send("GET", callback, cookie(started));

        assertThat(location(completed)).isEqualTo(EXTERNAL_URL + "/whoami");
        assertThat(first.whoAmI(cookie(completed))).isEqualTo("oncall@example.org editor");
        assertThat(second.whoAmI(cookie(completed))).isEqualTo("oncall@example.org editor");
        assertThat(first.send("GET", callback, cookie(started)).body())
            .as("a code works only once")
            .contains("Login failed");
      }
    }
  }
}
